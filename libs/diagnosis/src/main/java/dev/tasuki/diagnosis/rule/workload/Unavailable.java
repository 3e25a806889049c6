package dev.tasuki.diagnosis.rule.workload;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** Pods are missing or not Ready, and no other rule knows why. This is never an all-clear. */
public final class Unavailable implements WorkloadRule {
  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {
    Optional<Failure> failure = Failure.of(situation, workload);
    if (workload.isJob() || (!situation.isShortOfPods(workload) && failure.isEmpty())) {
      return Optional.empty();
    }
    Suspect suspect =
        new Suspect(
                CauseKind.UNAVAILABLE,
                workload.resource(),
                Text.of(
                    "diagnosis.unavailable", workload, workload.available(), workload.desired()))
            .vague()
            .in(workload)
            .advise(Text.of("diagnosis.unavailable-advice", workload, workload.namespace()));
    failure.ifPresent(one ->
        suspect
            .at(one.pod().name(), one.container().name())
            .because(
                Text.of(
                    "diagnosis.pod-state",
                    one.pod(),
                    situation.age(one.pod().resource().created()),
                    one.container().waiting().isEmpty()
                        ? one.pod().resource().text("/status/phase")
                        : one.container().waiting())));
    return Optional.of(suspect);
  }
}
