package dev.tasuki.diagnosis.rule.container;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** The kubelet cannot mount a volume, set up the pod's network, or create the container. */
public final class StartBlocked implements PodRule {
  /** A first mount often fails once while the kubelet fills its caches. */
  private static final Duration USUAL = Duration.ofSeconds(20);

  @Override
  public Optional<Suspect> check(Failure failure) {
    Container container = failure.container();
    if (container.waiting().startsWith("CreateContainer")) {
      return Optional.of(
          blocked(
              failure, container.waitingMessage(), "ecurityContext|command|args|volume|image|env"));
    }
    boolean begun =
        failure.pod().containers().stream()
            .anyMatch(one -> one.started().isAfter(Instant.EPOCH) || one.running());
    if (begun
        || container.waiting().isEmpty()
        || failure.situation().within(USUAL, failure.pod().resource().created())) {
      return Optional.empty();
    }
    return Stream.of("FailedAttachVolume", "FailedMount")
        .flatMap(failure::events)
        .filter(said -> !said.contains("failed to sync"))
        .findFirst()
        .map(
            said ->
                failure.orRelease(
                    failure
                        .suspect(
                            CauseKind.MOUNT,
                            Text.of(
                                "diagnosis.mount",
                                failure.pod(),
                                failure.workload(),
                                Phrases.quoted(said)))
                        .advise(Text.of("diagnosis.mount-advice")),
                    "volumes"))
        .or(
            () ->
                Stream.of("FailedCreatePodSandBox", "NetworkNotReady")
                    .flatMap(failure::events)
                    .findFirst()
                    .map(
                        said ->
                            blocked(failure, said, "runtimeClass|sysctls|hostNetwork|resources")));
  }

  private static Suspect blocked(Failure failure, String said, String fields) {
    return failure.orRelease(
        failure
            .suspect(
                CauseKind.START_BLOCKED,
                Text.of(
                    "diagnosis.start-blocked",
                    failure.pod().node(),
                    failure.where(),
                    Phrases.quoted(said)))
            .advise(Text.of("diagnosis.start-blocked-advice")),
        fields);
  }
}
