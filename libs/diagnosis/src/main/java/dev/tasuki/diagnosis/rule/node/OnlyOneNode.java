package dev.tasuki.diagnosis.rule.node;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** Several pods fail, all on one node, while pods of the same revision are Ready elsewhere. */
public final class OnlyOneNode implements PodRule {
  @Override
  public Optional<Suspect> check(Failure failure) {
    List<Pod> failing = failure.situation().failing(failure.workload());
    String node = failure.pod().node();
    List<Pod> healthy =
        failure.workload().ready().stream()
            .filter(pod -> !failing.contains(pod) && revision(pod).equals(revision(failure.pod())))
            .toList();
    if (failing.size() < 2
        || healthy.isEmpty()
        || !failing.stream().allMatch(pod -> pod.node().equals(node))
        || healthy.stream().anyMatch(pod -> pod.node().equals(node))) {
      return Optional.empty();
    }
    return Optional.of(
        new Suspect(
                CauseKind.NODE_LOCAL,
                "",
                "Node/" + node,
                Text.of("diagnosis.node-local", failure.workload(), node))
            .in(failure.workload())
            .at(failure.pod().name(), failure.container().name())
            .because(failure.log())
            .advise(Text.of("diagnosis.node-local-advice")));
  }

  private static String revision(Pod pod) {
    return pod.resource().owner()
        + pod.resource().text("/metadata/labels/controller-revision-hash");
  }
}
