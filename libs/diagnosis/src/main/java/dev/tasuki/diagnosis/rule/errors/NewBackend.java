package dev.tasuki.diagnosis.rule.errors;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Onset;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A failure began when a Service on its way started to send to a second, new workload. */
final class NewBackend {
  private NewBackend() {}

  static Optional<Suspect> find(Onset onset) {
    return onset.way().stream()
        .flatMap(caller -> onset.situation().calls(caller).stream())
        .flatMap(call -> call.service().stream())
        .flatMap(service -> behind(onset, service).stream())
        .findFirst();
  }

  private static Optional<Suspect> behind(Onset onset, ApiObject service) {
    List<Workload> serving =
        onset.situation().services().backends(service).stream()
            .filter(one -> !one.ready().isEmpty())
            .toList();
    List<Workload> added = serving.stream().filter(one -> isNew(onset, one)).toList();
    if (added.size() != 1 || serving.size() == 1) {
      return Optional.empty();
    }
    Workload newcomer = added.getFirst();
    return Optional.of(
        new Suspect(
                CauseKind.SERVICE_SELECTOR,
                service,
                Text.of(
                    "diagnosis.new-backend",
                    service,
                    ApiFields.pairs(service.at("/spec/selector")),
                    newcomer))
            .in(onset.workload())
            .because(onset.text())
            .advise(Text.of("diagnosis.new-backend-advice", newcomer)));
  }

  /** Its first pods have just started, and did not replace earlier ones. */
  private static boolean isNew(Onset onset, Workload workload) {
    Instant settled = workload.resource().created().plus(Onset.TOGETHER);
    return workload.ready().stream()
        .anyMatch(pod -> onset.startedThen(pod) && pod.resource().created().isBefore(settled));
  }
}
