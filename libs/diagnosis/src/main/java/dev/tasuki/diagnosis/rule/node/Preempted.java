package dev.tasuki.diagnosis.rule.node;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** A pod of a higher priority has taken the room. */
public final class Preempted implements SchedulingRule {
  @Override
  public Optional<Suspect> check(Unplaced pod) {
    Failure failure = pod.failure();
    return failure
        .cluster()
        .events(pod.pod().namespace())
        .filter(
            event ->
                event.is("Preempted")
                    && failure.workload().named(event.about())
                    && pod.says("Insufficient|Too many pods|free ports"))
        .findFirst()
        .map(
            event ->
                failure
                    .suspect(suspect(failure, event))
                    .because(pod.scheduler())
                    .advise(Text.of("diagnosis.preempted-advice", failure.workload())));
  }

  private static Suspect suspect(Failure failure, ApiEvent event) {
    String name = event.resource().text("/related/name");
    String namespace = event.resource().text("/related/namespace");
    Optional<Workload> taker =
        failure.situation().workloads().stream()
            .filter(
                one ->
                    (one.namespace().equals(namespace) && one.named(name))
                        || one.pods().stream()
                            .anyMatch(
                                pod ->
                                    event
                                        .message()
                                        .contains(pod.resource().at("/metadata/uid").asText("?"))))
            .findFirst();
    String by =
        taker
            .map(
                one ->
                    one
                        + " (priorityClassName "
                        + one.template().at("/spec/priorityClassName").asText("-")
                        + ")")
            .orElse(name.isEmpty() ? event.message() : "Pod/" + namespace + "/" + name);
    return new Suspect(
        CauseKind.PREEMPTED,
        taker.orElse(failure.workload()).resource(),
        Text.of(
            "diagnosis.preempted", failure.workload(), failure.situation().age(event.at()), by));
  }
}
