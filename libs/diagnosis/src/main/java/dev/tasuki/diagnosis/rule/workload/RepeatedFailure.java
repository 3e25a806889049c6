package dev.tasuki.diagnosis.rule.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.log.LogTemplate;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the evidence that another run of a failed Job would fail too.
 *
 * @param condition the one that says that the Job has failed
 */
record RepeatedFailure(Situation situation, Workload job, JsonNode condition) {
  /** What to do instead; absent if another run may succeed. */
  Optional<Text> advice() {
    if (hasChangedSince()) {
      return Optional.empty();
    }
    if (previousJobFailed()) {
      return Optional.of(Text.of("diagnosis.job-fails-again"));
    }
    return evidence().map(text -> Phrases.sentences(text, Text.of("diagnosis.job-fix-first")));
  }

  private Optional<Text> evidence() {
    String reason = condition.path("reason").asText();
    if (reason.equals("PodFailurePolicy")) {
      return Optional.of(Text.of("diagnosis.job-not-retriable"));
    }
    List<Failure> attempts =
        job.pods().stream()
            .filter(pod -> pod.worst().end().isPresent() || wasDisrupted(pod))
            .sorted(Comparator.comparing((Pod pod) -> pod.resource().created()).reversed())
            .map(pod -> new Failure(situation, job, pod, pod.worst()))
            .toList();
    if (!attempts.isEmpty() && wasDisrupted(attempts.getFirst().pod())) {
      return Optional.empty();
    }
    if (attempts.size() > 1) {
      long alike = attempts.stream().filter(one -> areAlike(attempts.getFirst(), one)).count();
      return alike > 1
          ? Optional.of(Text.of("diagnosis.job-fails-alike", alike))
          : Optional.empty();
    }
    // With restartPolicy OnFailure, the attempts share one pod, which is deleted after the last.
    boolean retried =
        reason.equals("BackoffLimitExceeded") && job.resource().number("/spec/backoffLimit") > 0;
    return retried ? Optional.of(Text.of("diagnosis.job-retries-failed")) : Optional.empty();
  }

  private static boolean wasDisrupted(Pod pod) {
    return pod.resource().condition("DisruptionTarget", "True").isPresent();
  }

  /** Not every pod's log is read, so last words count only where both have some. */
  private static boolean areAlike(Failure one, Failure other) {
    Optional<String> words = one.lastWords().map(LogTemplate::of);
    Optional<String> otherWords = other.lastWords().map(LogTemplate::of);
    return !wasDisrupted(other.pod())
        && one.container().name().equals(other.container().name())
        && one.exitCode() == other.exitCode()
        && (words.isEmpty() || otherWords.isEmpty() || words.equals(otherWords));
  }

  private boolean previousJobFailed() {
    return jobsOfItsCronJob()
        .filter(other -> other.created().isBefore(job.resource().created()))
        .max(Comparator.comparing(ApiObject::created))
        .flatMap(previous -> previous.condition("Failed", "True"))
        .isPresent();
  }

  /**
   * A later Job shows whether the cause is gone. Without one, an edit of what the Job runs or reads
   * may have removed it.
   */
  private boolean hasChangedSince() {
    Optional<ApiObject> later =
        jobsOfItsCronJob()
            .filter(other -> other.created().isAfter(job.resource().created()))
            .filter(other ->
                other.condition("Complete", "True").isPresent()
                    || other.condition("Failed", "True").isPresent())
            .max(Comparator.comparing(ApiObject::created));
    if (later.isPresent()) {
      return later.get().condition("Complete", "True").isPresent();
    }
    Cluster cluster = situation.cluster();
    Instant failed = ApiFields.time(condition.path("lastTransitionTime"));
    boolean newTemplate =
        cluster
            .find(job.namespace(), job.resource().owner())
            .filter(owner ->
                owner.is("CronJob")
                    && !owner
                        .at("/spec/jobTemplate/spec/template/spec")
                        .equals(job.template().path("spec")))
            .flatMap(cronJob -> Writes.edit(cronJob, "spec.jobTemplate"))
            .filter(edit -> edit.at().isAfter(job.resource().created()))
            .isPresent();
    return newTemplate
        || PodSetting.sources(job).stream()
            .flatMap(id -> cluster.find(job.namespace(), id).stream())
            .flatMap(source -> Writes.edit(source, "data").stream())
            .anyMatch(edit -> !edit.at().isBefore(failed));
  }

  private Stream<ApiObject> jobsOfItsCronJob() {
    String owner = job.resource().owner();
    return situation
        .cluster()
        .all("Job", job.namespace())
        .filter(other -> owner.startsWith("CronJob/") && other.owner().equals(owner));
  }
}
