package dev.tasuki.diagnosis;

import dev.tasuki.diagnosis.path.Refusal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Names the workloads that fail beside the subject, since not every call can be seen. */
final class Neighbours {
  /** A pod that has not failed may take this long to become Ready. */
  private static final Duration STARTING = Duration.ofMinutes(2);

  private Neighbours() {}

  /** One lead for all that none of these causes speaks of. */
  static Optional<Leads.Seen> beside(Situation situation, List<FoundCause> shown) {
    List<Workload> failing =
        situation.workloads().stream()
            .filter(
                one ->
                    one.namespace().equals(situation.namespace())
                        && situation.depth(one) < 0
                        && fails(situation, one))
            .filter(
                one ->
                    shown.stream()
                        .noneMatch(cause -> cause.suspect.workload().equals(Optional.of(one))))
            .toList();
    return failing.stream()
        .findFirst()
        .map(
            first ->
                new Leads.Seen(
                    first.namespace(),
                    first.toString(),
                    Text.of("diagnosis.neighbours", Phrases.some(failing), first.namespace())));
  }

  private static boolean fails(Situation situation, Workload workload) {
    return Refusal.of(situation, workload).isPresent()
        || situation.failing(workload).stream()
            .anyMatch(pod -> pod.live() && !isStarting(situation, pod));
  }

  private static boolean isStarting(Situation situation, Pod pod) {
    return situation.within(STARTING, pod.resource().created())
        && pod.worst().end().isEmpty()
        && (pod.starting() || pod.worst().waiting().isEmpty());
  }
}
