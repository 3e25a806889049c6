package dev.tasuki.diagnosis.rule.workload;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.Optional;

/** A pod has ended for good: one that runs once, or one that a kubelet has rejected or stopped. */
public final class PodFailed implements WorkloadRule {
  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {
    Optional<Failure> failure = Failure.of(situation, workload);
    if (workload.resource().is("Pod")) {
      return failure.filter(PodFailed::isFinal).map(PodFailed::suspect);
    }
    if (failure.isPresent()
        || !workload.lacksPods()
        || workload.live().size() >= workload.desired()) {
      return Optional.empty();
    }
    return workload.pods().stream()
        .filter(pod ->
            pod.failed()
                && !pod.evicted()
                && !verdict(pod).isEmpty()
                && situation.recent(pod.ended()))
        .max(Comparator.comparing(Pod::ended))
        .map(pod -> suspect(new Failure(situation, workload, pod, pod.worst())));
  }

  /** A helper container may keep the pod running after its work has failed. */
  private static boolean isFinal(Failure failure) {
    return failure.pod().failed()
        || (failure.pod().resource().text("/spec/restartPolicy").equals("Never")
            && failure.exitCode() != 0
            && !failure.container().sidecar());
  }

  private static Suspect suspect(Failure failure) {
    Pod pod = failure.pod();
    String age = failure.situation().age(pod.ended());
    boolean bare = pod.resource().owner().isEmpty();
    boolean ran = failure.container().end().isPresent();
    Optional<KnownError> known =
        failure.lastError().flatMap(ErrorLine::known).filter(KnownError::namesACause);
    Text summary =
        Phrases.sentences(
            bare
                ? Text.of("diagnosis.pod-failed", pod.resource(), age)
                : Text.of("diagnosis.pod-failed-of", pod.resource(), pod.workload(), age),
            verdict(pod),
            ran
                ? Text.of("diagnosis.job-exit", failure.container().name(), failure.exitCode())
                : Text.EMPTY,
            known.map(KnownError::meaning).orElse(Text.EMPTY));
    Suspect suspect =
        failure
            .suspect(CauseKind.CRASH, summary)
            .reason("pod-failed")
            .because(ran ? failure.log() : Text.EMPTY)
            .because(terminationMessage(failure))
            .advise(
                bare
                    ? Text.of("diagnosis.pod-failed-advice")
                    : Text.of("diagnosis.pod-failed-of-advice", pod.workload()));
    known.ifPresent(suspect::known);
    failure.situation().controllers().owning(pod.resource()).stream()
        .flatMap(owner -> ControllerFails.report(owner).stream())
        .limit(1)
        .forEach(suspect::because);
    return suspect;
  }

  /** Tekton passes its results there, as JSON. */
  private static Text terminationMessage(Failure failure) {
    String message = failure.endMessage();
    return message.isEmpty() || message.startsWith("[{")
        ? Text.EMPTY
        : Text.of("diagnosis.kubelet", Phrases.quoted(message));
  }

  /** Why the kubelet ended the whole pod, such as a deadline; empty if it did not. */
  private static Text verdict(Pod pod) {
    String reason = pod.resource().text("/status/reason");
    return reason.isEmpty()
        ? Text.EMPTY
        : Text.of(
            "diagnosis.kubelet",
            Phrases.quoted(reason + ": " + pod.resource().text("/status/message")));
  }
}
