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
    if (!pod.says("Insufficient|Too many pods|free ports")) {
      return Optional.empty();
    }
    Failure failure = pod.failure();
    return failure
        .cluster()
        .events(pod.pod().namespace())
        .filter(event -> event.is("Preempted") && failure.workload().named(event.about()))
        .findFirst()
        .map(event -> failure.suspect(suspect(failure, event)).because(pod.scheduler()));
  }

  private static Suspect suspect(Failure failure, ApiEvent event) {
    String name = event.resource().text("/related/name");
    String namespace = event.resource().text("/related/namespace");
    Optional<Workload> taker =
        failure.situation().workloads().stream()
            .filter(one ->
                (one.namespace().equals(namespace) && one.named(name)) || isMentioned(one, event))
            .findFirst();
    String by =
        taker
            .map(Preempted::withPriority)
            .orElse(name.isEmpty() ? event.message() : "Pod/" + namespace + "/" + name);
    Workload workload = failure.workload();
    Text summary =
        Text.of("diagnosis.preempted", workload, failure.situation().age(event.at()), by);
    return new Suspect(CauseKind.PREEMPTED, taker.orElse(workload).resource(), summary)
        .advise(Text.of("diagnosis.preempted-advice", workload));
  }

  private static boolean isMentioned(Workload workload, ApiEvent event) {
    return workload.pods().stream()
        .anyMatch(pod -> event.message().contains(pod.resource().at("/metadata/uid").asText("?")));
  }

  private static String withPriority(Workload workload) {
    String priority = workload.template().at("/spec/priorityClassName").asText("-");
    return workload + " (priorityClassName " + priority + ")";
  }
}
