package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;
import static dev.tasuki.diagnosis.change.TemplateFields.IMAGE;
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
    if (limit.isEmpty()) {
      return withoutOwnLimit(failure, age);
    }
    Text where = failure.where();
    Text killed =
        container.end().isEmpty()
            ? Text.of(
                "diagnosis.memory-start", where, limit, Phrases.quoted(cannotStart.orElseThrow()))
            : Text.of(
                "diagnosis.memory", where, limit, failure.exitCode(), age, container.restarts());
    long least = cannotStart.isPresent() ? MEBIBYTES_TO_START : 0;
    ProposedFix raise = ProposedFix.raiseMemory(failure.workload(), container.name(), limit, least);
    Suspect suspect =
        injected(failure, limit, killed)
            .orElseGet(() -> failure.suspect(CauseKind.MEMORY_LIMIT, killed).fix(raise));
    return Optional.of(
        failure.workload().runsOnce()
            ? suspect.advise(Text.of("diagnosis.memory-source"))
            : withRelease(failure, suspect));
  }

  /** The limit is that of the whole pod, or the node has run out. */
  private static Optional<Suspect> withoutOwnLimit(Failure failure, String age) {
    String ofPod = failure.pod().resource().text("/spec" + LIMIT);
    if (!ofPod.isEmpty()) {
      Suspect shared =
          failure
              .suspect(
                  CauseKind.MEMORY_LIMIT, Text.of("diagnosis.memory-pod", failure.where(), ofPod))
              .advise(Text.of("diagnosis.memory-pod-advice"));
      return Optional.of(failure.orRelease(shared, TemplateFields.limit("memory")));
    }
    if (failure.container().end().isEmpty()) {
      return Optional.empty();
    }
    Text summary = Text.of("diagnosis.memory-node", failure.where(), age, failure.pod().node());
    return Optional.of(
        failure
            .suspect(CauseKind.MEMORY_LIMIT, summary)
            .advise(Text.of("diagnosis.memory-node-advice")));
  }

  /**
   * Blames a release that has lowered the limit or brought a new image under it, and only names any
   * other.
   */
  private static Suspect withRelease(Failure failure, Suspect suspect) {
    Optional<WorkloadRelease> ofLimits = failure.release(TemplateFields.limit("memory"));
    if (ofLimits.map(OutOfMemory::lowersALimit).orElse(failure.release(IMAGE).isPresent())) {
      return failure.orRelease(suspect, ofLimits.isPresent() ? RESOURCES : IMAGE);
    }
    Optional<WorkloadRelease> release = failure.release(ANY);
    if (release.isEmpty()) {
      return failure.orRelease(suspect, ANY);
    }
    String age = failure.situation().age(release.get().at());
    return suspect.because(Text.of("diagnosis.memory-release", release.get().revision(), age));
  }

  /**
   * A release that raised the limit did not raise it enough, and a rollback would lower it again.
   */
  private static boolean lowersALimit(WorkloadRelease release) {
    return release.touching(TemplateFields.limit("memory")).stream()
        .anyMatch(one ->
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
    boolean askedForMore =
        workload.containers().stream()
            .filter(one -> one.path("name").asText().equals(failure.container().name()))
            .map(one -> one.at(LIMIT).asText())
            .anyMatch(one -> one.isEmpty() || ApiFields.quantity(one) > ApiFields.quantity(limit));
    if (!ofPresent || !askedForMore) {
      return Optional.empty();
    }
    boolean ranged = pod.annotation("kubernetes.io/limit-ranger").contains("limit");
    String kind = ranged ? "LimitRange" : "MutatingWebhookConfiguration";
    List<ApiObject> setters =
        failure
            .cluster()
            .all(kind, ranged ? pod.namespace() : "")
            .filter(one -> ranged || mutatesPods(one))
            .sorted(Comparator.comparing(ApiObject::written).reversed())
            .toList();
    ApiObject object = setters.isEmpty() ? workload.resource() : setters.getFirst();
    Text by = setters.isEmpty() ? Text.literal(kind) : Phrases.some(setters);
    Suspect suspect =
        failure
            .suspect(new Suspect(CauseKind.MEMORY_INJECTED, object, killed))
            .because(Text.of("diagnosis.memory-injected", by))
            .because(setters.isEmpty() ? Text.EMPTY : Phrases.written(failure.situation(), object));
    return Optional.of(
        ranged
            ? suspect.fix(ProposedFix.raiseMemory(workload, failure.container().name(), limit))
            : suspect.advise(Text.of("diagnosis.memory-webhook-advice")));
  }

  private static boolean mutatesPods(ApiObject webhooks) {
    return webhooks.at("/webhooks").findValues("resources").toString().contains("\"pods\"");
  }
}
