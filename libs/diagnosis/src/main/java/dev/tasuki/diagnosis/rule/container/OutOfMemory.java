package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;
import static dev.tasuki.diagnosis.change.TemplateFields.RESOURCES;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The container is killed at its memory limit, which admission may have put in. */
public final class OutOfMemory implements PodRule {
  /** Half as much again would not help a limit of a few mebibytes. */
  private static final long MEBIBYTES_TO_START = 128;

  private static final String LIMIT = "/resources/limits/memory";

  @Override
  public Optional<Suspect> check(Failure failure) {
    Container container = failure.container();
    Optional<String> cannotStart = tooLowToStart(failure);
    if (!container.outOfMemory() && cannotStart.isEmpty()) {
      return Optional.empty();
    }
    String limit = container.spec().at(LIMIT).asText();
    String age = failure.situation().age(container.ended());
    String ofPod = failure.pod().resource().text("/spec" + LIMIT);
    if (limit.isEmpty() && !ofPod.isEmpty()) {
      Suspect shared =
          failure
              .suspect(
                  CauseKind.MEMORY_LIMIT, Text.of("diagnosis.memory-pod", failure.where(), ofPod))
              .advise(Text.of("diagnosis.memory-pod-advice"));
      return Optional.of(failure.orRelease(shared, TemplateFields.limit("memory")));
    }
    if (limit.isEmpty() && container.end().isEmpty()) {
      return Optional.empty();
    }
    if (limit.isEmpty()) {
      return Optional.of(
          failure
              .suspect(
                  CauseKind.MEMORY_LIMIT,
                  Text.of("diagnosis.memory-node", failure.where(), age, failure.pod().node()))
              .advise(Text.of("diagnosis.memory-node-advice")));
    }
    Text killed =
        container.end().isEmpty()
            ? Text.of(
                "diagnosis.memory-start",
                failure.where(),
                limit,
                Phrases.quoted(cannotStart.orElseThrow()))
            : Text.of(
                "diagnosis.memory",
                failure.where(),
                limit,
                failure.exitCode(),
                age,
                container.restarts());
    Suspect suspect =
        injected(failure, limit, killed)
            .orElseGet(
                () ->
                    failure
                        .suspect(CauseKind.MEMORY_LIMIT, killed)
                        .fix(
                            ProposedFix.raiseMemory(
                                failure.workload(),
                                container.name(),
                                limit,
                                cannotStart.isPresent() ? MEBIBYTES_TO_START : 0)));
    if (failure.workload().isJob() || failure.workload().resource().is("Pod")) {
      return Optional.of(suspect.advise(Text.of("diagnosis.memory-source")));
    }
    if (failure
        .release(TemplateFields.limit("memory"))
        .filter(OutOfMemory::lowersALimit)
        .isPresent()) {
      return Optional.of(failure.orRelease(suspect, RESOURCES));
    }
    return Optional.of(
        failure
            .release(ANY)
            .map(
                release ->
                    suspect.because(
                        Text.of(
                            "diagnosis.memory-release",
                            release.revision(),
                            failure.situation().age(release.at()))))
            .orElseGet(() -> failure.orRelease(suspect, ANY)));
  }

  /**
   * A release that raised the limit did not raise it enough, and a rollback would lower it again.
   */
  private static boolean lowersALimit(WorkloadRelease release) {
    return release.touching(TemplateFields.limit("memory")).stream()
        .anyMatch(
            one ->
                !one.after().isEmpty()
                    && (one.before().isEmpty()
                        || ApiFields.quantity(one.after()) < ApiFields.quantity(one.before())));
  }

  /** What the runtime says if the limit does not even let it set the container up. */
  private static Optional<String> tooLowToStart(Failure failure) {
    Stream<String> ofSandbox =
        failure.container().started().equals(Instant.EPOCH)
            ? failure.events("FailedCreatePodSandBox")
            : Stream.empty();
    return Stream.concat(Stream.of(failure.endMessage()), ofSandbox)
        .filter(said -> said.contains("memory limit too low"))
        .findFirst();
  }

  /** The pod has a lower limit than its template. */
  private static Optional<Suspect> injected(Failure failure, String limit, Text killed) {
    Workload workload = failure.workload();
    ApiObject pod = failure.pod().resource();
    boolean ofPresent =
        WorkloadRelease.of(failure.cluster(), workload)
            .map(release -> release.pods().contains(failure.pod()))
            .orElse(true);
    Optional<String> asked =
        workload.containers().stream()
            .filter(one -> one.path("name").asText().equals(failure.container().name()))
            .map(one -> one.at(LIMIT).asText())
            .findFirst();
    if (!ofPresent
        || asked
            .filter(one -> one.isEmpty() || ApiFields.quantity(one) > ApiFields.quantity(limit))
            .isEmpty()) {
      return Optional.empty();
    }
    boolean ranged = pod.annotation("kubernetes.io/limit-ranger").contains("limit");
    List<ApiObject> setters =
        (ranged
                ? failure.cluster().all("LimitRange", pod.namespace())
                : failure
                    .cluster()
                    .all("MutatingWebhookConfiguration")
                    .filter(
                        one ->
                            one.at("/webhooks")
                                .findValues("resources")
                                .toString()
                                .contains("\"pods\"")))
            .sorted(Comparator.comparing(ApiObject::written).reversed())
            .toList();
    ApiObject object = setters.isEmpty() ? workload.resource() : setters.getFirst();
    Suspect suspect =
        failure
            .suspect(new Suspect(CauseKind.MEMORY_INJECTED, object, killed))
            .because(
                Text.of(
                    "diagnosis.memory-injected",
                    setters.isEmpty()
                        ? Text.literal(ranged ? "LimitRange" : "MutatingWebhookConfiguration")
                        : Phrases.some(setters)))
            .because(setters.isEmpty() ? Text.EMPTY : Phrases.written(failure.situation(), object));
    return Optional.of(
        ranged
            ? suspect.fix(ProposedFix.raiseMemory(workload, failure.container().name(), limit))
            : suspect.advise(Text.of("diagnosis.memory-webhook-advice")));
  }
}
