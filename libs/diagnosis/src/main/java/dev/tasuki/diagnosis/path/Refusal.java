package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Why the API server does not create the pods of a workload, as its controller quotes it. */
public record Refusal(String message) {
  /** A controller that was refused pauses for up to 17 minutes. */
  private static final Duration RETRIED = Duration.ofMinutes(20);

  private static final String PREFACE =
      "^.{0,400}? is forbidden: |^.{0,400}?Internal error occurred: ";

  public static Optional<Refusal> of(Situation situation, Workload workload) {
    return workload
        .resource()
        .condition("ReplicaFailure", "True")
        .map(condition -> condition.path("message").asText())
        .or(() -> ofEvents(situation, workload))
        .map(message -> new Refusal(message.replaceFirst(PREFACE, "")));
  }

  private static Optional<String> ofEvents(Situation situation, Workload workload) {
    ApiObject object = workload.resource();
    boolean missing =
        workload.isJob()
            ? workload.pods().isEmpty() && object.list("/status/conditions").isEmpty()
            : workload.live().size() < workload.desired();
    return Stream.concat(Stream.of(object), situation.cluster().ownedBy(object, "ReplicaSet"))
        .filter(_ -> missing)
        .flatMap(situation.cluster()::events)
        .filter(event -> event.is("FailedCreate") && situation.within(RETRIED, event.at()))
        .max(Comparator.comparing(ApiEvent::at))
        .map(ApiEvent::message);
  }
}
