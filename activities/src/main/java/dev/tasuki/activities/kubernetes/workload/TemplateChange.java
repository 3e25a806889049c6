package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.object.ServingPods;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A patch of a workload's template, with safeguards for the pods that it replaces.
 *
 * @param stake tells approvers how many serving pods are affected
 */
record TemplateChange(Map<String, Object> patch, List<Text> stake) {

  /**
   * Adds a canary test to the patch if one is requested and serving pods are at risk.
   *
   * @param revision the revision whose template the patch restores; 0 for a new template
   */
  static TemplateChange of(
      Map<String, Object> patch,
      GenericKubernetesResource read,
      long revision,
      Duration trial,
      FreshPods fresh) {
    if (!trial.isPositive()) {
      // Do not list pods: roles generated for a change without a canary test lack that permission.
      long ready = ServingPods.of(read);
      return new TemplateChange(
          RolloutTrial.end(patch, read),
          ready == 0
              ? List.of(Text.of("stake.pods", 0))
              : List.of(Text.of("stake.pods", ready), unprotected(read)));
    }
    KubernetesClient client = fresh.clients().reading(fresh.attempt().call());
    WorkloadPods pods = WorkloadPods.of(client, read);
    Instant now = fresh.clock().instant();
    List<Pod> serving = pods.serving(now);
    List<Pod> replaced = serving.stream().filter(pod -> !isOf(pod, revision, pods)).toList();
    List<Text> stake = new ArrayList<>(List.of(Text.of("stake.pods", replaced.size())));
    // A revision that already has serving pods needs no canary test.
    boolean tried = replaced.size() == serving.size() && RolloutTrial.possible(pods, trial, now);
    if (tried) {
      stake.add(Text.of("stake.trial", trial.toSeconds()));
    } else if (!replaced.isEmpty()) {
      stake.add(unprotected(read));
    }
    stake.addAll(ChangedConfigMaps.since(client, serving));
    return new TemplateChange(
        tried ? RolloutTrial.begin(patch, pods, trial, true, now) : RolloutTrial.end(patch, read),
        stake);
  }

  private static Text unprotected(GenericKubernetesResource workload) {
    return Workloads.strategy(workload).equals("Recreate")
        ? Text.of("stake.all-at-once")
        : Text.of("stake.untried");
  }

  private static boolean isOf(Pod pod, long revision, WorkloadPods pods) {
    return pods.revisions().stream()
        .anyMatch(one -> one.number() == revision && WorkloadPods.isOf(pod, one));
  }
}
