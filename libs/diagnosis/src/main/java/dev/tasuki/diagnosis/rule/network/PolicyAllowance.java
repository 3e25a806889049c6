package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ClusterNames;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes the NetworkPolicy rules that allow blocked calls and nothing else. */
record PolicyAllowance(Situation situation, BlockedTraffic blocked) {
  /** Controllers give these labels another value for each Job or revision. */
  private static final Pattern CHANGING_LABEL =
      Pattern.compile("(.*/)?(controller-uid|job-name)|.*-hash");

  /** A finding would cut a longer one. */
  private static final int LONGEST_SPEC = 500;

  /**
   * A rule applies to every pod that its policy selects, so a policy that also protects other
   * workloads is left alone.
   */
  ProposedFix fix() {
    List<BlockedTraffic> failing = allowable(situation.calls().stream().filter(this::showsFailure));
    List<BlockedTraffic> allowed =
        failing.isEmpty() ? allowable(Stream.of(blocked.call())) : failing;
    if (allowed.isEmpty()) {
      return ProposedFix.manual(Text.of("diagnosis.policy-advice"));
    }

    List<ObjectNode> rules =
        allowed.stream().flatMap(one -> rule(one).stream()).distinct().toList();
    Text routes = Text.join("; ", allowed.stream().map(BlockedTraffic::route).distinct().toList());
    if (failing.isEmpty()) {
      return ProposedFix.manual(newPolicy(rules, routes));
    }
    Text callers =
        Phrases.some(
            failing.stream().flatMap(one -> one.call().caller().stream()).distinct().toList());
    return blocked.policies().stream()
        .filter(policy -> selectsOnly(policy.at("/spec/podSelector"), blocked.isolated()))
        .findFirst()
        .flatMap(policy -> extend(policy, rules, callers, routes))
        .orElseGet(() -> ProposedFix.manual(newPolicy(rules, routes)));
  }

  /** A workload may have an address from shared settings, and be kept from it on purpose. */
  private boolean showsFailure(Call call) {
    return call.fails()
        || call.caller().stream()
            .flatMap(caller -> situation.otherErrors(caller).stream())
            .anyMatch(error -> error.kind().unanswered());
  }

  /** A policy is reported once, so its fix covers every call that it blocks for the same pods. */
  private List<BlockedTraffic> allowable(Stream<Call> calls) {
    return calls
        .flatMap(call -> BlockedTraffic.of(situation, call).stream())
        .filter(one ->
            one.direction().equals(blocked.direction())
                && one.isolated().equals(blocked.isolated())
                && rule(one).isPresent())
        .toList();
  }

  private Optional<ProposedFix> extend(
      ApiObject policy, List<ObjectNode> rules, Text callers, Text routes) {
    String pointer = "/spec/" + field();
    return ProposedFix.suggest(
        policy,
        pointer,
        Json.mapper().createArrayNode().addAll(policy.list(pointer)).addAll(rules),
        Text.of("fix-title.allow", callers, policy),
        Text.of("diagnosis.fix-allow", policy, routes));
  }

  private Text newPolicy(List<ObjectNode> rules, Text routes) {
    Optional<JsonNode> selector = selector(blocked.isolated());
    if (selector.isEmpty()) {
      return Text.of("diagnosis.policy-advice");
    }
    ObjectNode spec = Json.mapper().createObjectNode();
    spec.set("podSelector", selector.get());
    spec.putArray("policyTypes").add(blocked.direction());
    spec.putArray(field()).addAll(rules);
    Text advice =
        Text.of("diagnosis.policy-add", blocked.policy(), blocked.isolated().namespace(), routes);
    return spec.toString().length() > LONGEST_SPEC
        ? advice
        : Phrases.sentences(advice, Text.of("diagnosis.policy-spec", spec.toString()));
  }

  private String field() {
    return blocked.direction().toLowerCase(Locale.ROOT);
  }

  /**
   * Absent if the caller or the port is not known, or if no labels tell the peer from other pods.
   */
  private Optional<ObjectNode> rule(BlockedTraffic traffic) {
    Call call = traffic.call();
    if (traffic.backend().isEmpty()) {
      JsonNode dns = matching(ClusterNames.POD_LABELS);
      return Optional.of(rule(traffic, ClusterNames.NAMESPACE, dns, List.of("UDP", "TCP")));
    }
    if (call.caller().isEmpty() || call.ports().size() != 1 || traffic.port() <= 0) {
      return Optional.empty();
    }
    Workload peer = traffic.isIngress() ? call.caller().get() : traffic.backend().get();
    List<String> protocols = List.of(call.ports().getFirst().path("protocol").asText("TCP"));
    return selector(peer).map(pods -> rule(traffic, peer.namespace(), pods, protocols));
  }

  private static ObjectNode rule(
      BlockedTraffic traffic, String namespace, JsonNode pods, List<String> protocols) {
    ObjectNode rule = Json.mapper().createObjectNode();
    ObjectNode peer = rule.putArray(traffic.isIngress() ? "from" : "to").addObject();
    if (!namespace.equals(traffic.isolated().namespace())) {
      peer.set("namespaceSelector", matching(Map.of("kubernetes.io/metadata.name", namespace)));
    }
    peer.set("podSelector", pods);
    ArrayNode ports = rule.putArray("ports");
    protocols.forEach(
        protocol -> ports.addObject().put("port", traffic.port()).put("protocol", protocol));
    return rule;
  }

  /**
   * Its own selector comes first, because the other labels of its pods may change with a release.
   */
  private Optional<JsonNode> selector(Workload workload) {
    return Stream.of(
            ApiFields.map(workload.resource().at("/spec/selector/matchLabels")),
            workload.podLabels())
        .map(PolicyAllowance::matching)
        .filter(selector -> selectsOnly(selector, workload))
        .findFirst();
  }

  private boolean selectsOnly(JsonNode selector, Workload workload) {
    if (selector.path("matchLabels").isEmpty()
        || !situation.cluster().hasAll("Pod", workload.namespace())) {
      return false;
    }
    String owner = workload.resource().owner();
    return situation.workloads().stream()
        .filter(other -> other.namespace().equals(workload.namespace()) && !other.equals(workload))
        .filter(other -> !(owner.startsWith("CronJob/") && owner.equals(other.resource().owner())))
        .noneMatch(other -> LabelSelectors.fits(selector, other.podLabels()));
  }

  private static JsonNode matching(Map<String, String> labels) {
    Map<String, String> lasting = new TreeMap<>(labels);
    lasting.keySet().removeIf(CHANGING_LABEL.asMatchPredicate());
    return Json.mapper().valueToTree(Map.of("matchLabels", lasting));
  }
}
