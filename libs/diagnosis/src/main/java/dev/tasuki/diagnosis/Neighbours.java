package dev.tasuki.diagnosis;

import dev.tasuki.diagnosis.path.Refusal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** Names the workloads that fail beside the subject, since not every call can be seen. */
final class Neighbours {

  private Neighbours() {}

  /** One lead for all that none of these causes speaks of. */
  static Optional<Leads.Seen> beside(Situation situation, List<FoundCause> shown) {
    List<Workload> named = shown.stream().flatMap(one -> one.suspect.workload().stream()).toList();
    List<Workload> failing =
        situation.workloads().stream()
            .filter(one -> one.namespace().equals(situation.namespace()))
            .filter(
                one -> situation.depth(one) < 0 && fails(situation, one) && !named.contains(one))
            .toList();
    Text text = Text.of("diagnosis.neighbours", Phrases.some(failing), situation.namespace());
    return failing.stream().findFirst().map(first -> new Leads.Seen(first.resource(), text));
  }

  private static boolean fails(Situation situation, Workload workload) {
    return Refusal.of(situation, workload).isPresent()
        || situation.failing(workload).stream().anyMatch(Pod::live);
  }
}
