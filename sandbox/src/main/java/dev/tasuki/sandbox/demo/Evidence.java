package dev.tasuki.sandbox.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.scenario.NodeOutage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the fakes saw, compared with what should have happened, each change once.
 *
 * @param node that was unhealthy
 * @param instance behind it
 * @param pods that were to be evicted, as {@code namespace/name}
 * @param diagnosed whether a diagnosis had to find the node
 */
record Evidence(String node, String instance, SortedSet<String> pods, boolean diagnosed) {

  /** The result of one of the demo's assertions. */
  record Check(String key, boolean holds, String found) {}

  /** What is there before anything is changed. */
  static Evidence before(Sandbox sandbox, NodeOutage outage) {
    String node = outage.node();
    JsonNode object = sandbox.kubernetes().node(node).orElseThrow();
    String provider = object.at("/spec/providerID").asText();
    SortedSet<String> pods = new TreeSet<>();
    sandbox.kubernetes().pods().stream()
        .filter(pod -> pod.at("/spec/nodeName").asText().equals(node))
        .filter(pod -> !pod.at("/metadata/ownerReferences/0/kind").asText().equals("DaemonSet"))
        .forEach(pod ->
            pods.add(
                pod.at("/metadata/namespace").asText() + "/" + pod.at("/metadata/name").asText()));
    return new Evidence(
        node, provider.substring(provider.lastIndexOf('/') + 1), pods, outage.needsDiagnosis());
  }

  /** Everything that had to hold at the end. */
  List<Check> checks(Sandbox sandbox, RunView view, boolean workerKilled) {
    List<Effect> cluster = sandbox.kubernetes().effects().effects();
    List<Effect> cloud = sandbox.aws().effects().effects();
    List<Effect> repeated =
        Stream.concat(
                sandbox.kubernetes().effects().repeated().stream(),
                sandbox.aws().effects().repeated().stream())
            .toList();
    List<String> evicted =
        cluster.stream()
            .filter(effect -> effect.resource().equals("pods/eviction"))
            .map(Effect::name)
            .sorted()
            .toList();
    long cordons =
        cluster.stream()
            .filter(effect -> effect.resource().equals("nodes") && effect.name().equals(node))
            .filter(effect -> effect.change().contains("spec/unschedulable=true"))
            .count();
    List<String> terminated =
        cloud.stream()
            .filter(effect -> effect.verb().equals("TerminateInstanceInAutoScalingGroup"))
            .map(Effect::name)
            .toList();
    List<Check> checks = new ArrayList<>();
    if (diagnosed) {
      String cause = FindingCard.of(view, Locale.ENGLISH).map(FindingCard::object).orElse("");
      checks.add(new Check("demo.check.finding", cause.equals("Node/" + node), cause));
    }
    checks.add(new Check("demo.check.done", view.state() == RunState.DONE, view.state().word()));
    checks.add(
        new Check(
            "demo.check.approved", !approvers(view).isEmpty(), String.join(", ", approvers(view))));
    checks.add(new Check("demo.check.killed", workerKilled, Boolean.toString(workerKilled)));
    checks.add(new Check("demo.check.cordon", cordons == 1, Long.toString(cordons)));
    checks.add(
        new Check(
            "demo.check.evicted", evicted.equals(List.copyOf(pods)), String.join(", ", evicted)));
    checks.add(
        new Check(
            "demo.check.terminated",
            terminated.equals(List.of(instance)),
            String.join(", ", terminated)));
    checks.add(new Check("demo.check.once", repeated.isEmpty(), Integer.toString(repeated.size())));
    checks.add(new Check("demo.check.nodes", healthy(sandbox), nodes(sandbox)));
    List<? extends JsonNode> all = sandbox.kubernetes().pods();
    long ready = all.stream().filter(Evidence::ready).count();
    checks.add(new Check("demo.check.pods", ready == all.size(), ready + "/" + all.size()));
    return List.copyOf(checks);
  }

  /** Everybody who approved a change of this run. */
  static SortedSet<String> approvers(RunView view) {
    SortedSet<String> names = new TreeSet<>();
    view.changes().forEach(change -> names.addAll(change.approvedBy()));
    return names;
  }

  private boolean healthy(Sandbox sandbox) {
    return sandbox.kubernetes().node(node).isEmpty()
        && sandbox.kubernetes().nodes().stream().allMatch(Evidence::ready);
  }

  private static String nodes(Sandbox sandbox) {
    long ready = sandbox.kubernetes().nodes().stream().filter(Evidence::ready).count();
    return ready + "/" + sandbox.kubernetes().nodes().size();
  }

  private static boolean ready(JsonNode object) {
    return object
        .at("/status/conditions")
        .valueStream()
        .anyMatch(each ->
            each.path("type").asText().equals("Ready")
                && each.path("status").asText().equals("True"));
  }
}
