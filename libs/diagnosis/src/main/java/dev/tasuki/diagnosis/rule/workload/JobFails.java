package dev.tasuki.diagnosis.rule.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * A Job has failed or passed its deadline; or it was asked about, and is suspended or still runs.
 */
public final class JobFails implements WorkloadRule {
  @Override
  public Optional<Suspect> check(Situation situation, Workload job) {
    ApiObject object = job.resource();
    Optional<JsonNode> failed =
        object.condition("Failed", "True").or(() -> object.condition("FailureTarget", "True"));
    boolean asked = !situation.subject().wide();
    if (!job.isJob()
        || object.condition("Complete", "True").isPresent()
        || (!asked
            && failed
                .filter(one -> situation.recent(ApiFields.time(one.path("lastTransitionTime"))))
                .isEmpty())) {
      return Optional.empty();
    }
    Optional<Failure> last =
        Failure.of(situation, job)
            .or(
                () ->
                    job.pods().stream()
                        .max(Pod.bySeverity())
                        .map(pod -> new Failure(situation, job, pod, pod.worst())));
    Suspect suspect =
        failed
            .map(condition -> failed(situation, job, condition))
            .orElseGet(() -> open(situation, job))
            .in(job);
    last.ifPresentOrElse(
        failure ->
            suspect
                .at(failure.pod().name(), failure.container().name())
                .because(
                    failure.container().end().isPresent()
                        ? Text.of(
                            "diagnosis.job-exit", failure.container().name(), failure.exitCode())
                        : Text.EMPTY)
                .because(failure.log()),
        () ->
            suspect.because(
                failed.isPresent() && situation.cluster().hasAll("Pod", job.namespace())
                    ? Text.of("diagnosis.job-pods-gone")
                    : Text.EMPTY));
    return Optional.of(suspect);
  }

  private static Suspect failed(Situation situation, Workload job, JsonNode condition) {
    String reason = condition.path("reason").asText();
    Suspect suspect =
        reason.equals("DeadlineExceeded")
            ? new Suspect(
                CauseKind.JOB_DEADLINE,
                job.resource(),
                Text.of(
                    "diagnosis.job-deadline",
                    job,
                    job.resource().number("/spec/activeDeadlineSeconds")))
            : new Suspect(
                CauseKind.JOB_FAILED, job.resource(), Text.of("diagnosis.job-failed", job, reason));
    // A copy would have the same deadline, and batch-rerun runs none of its own Jobs again.
    boolean canBeCopied =
        job.resource().owner().isEmpty()
            && !reason.equals("DeadlineExceeded")
            && !job.resource().name().endsWith("-rerun");
    if (!canBeCopied && !job.resource().owner().startsWith("CronJob/")) {
      return suspect.advise(Text.of("diagnosis.job-recreate"));
    }
    return suspect.fix(
        new RepeatedFailure(situation, job, condition)
            .advice()
            .map(ProposedFix::manual)
            .orElseGet(() -> ProposedFix.rerun(job)));
  }

  private static Suspect open(Situation situation, Workload job) {
    ApiObject object = job.resource();
    if (!object.at("/spec/suspend").asBoolean()) {
      return new Suspect(
              CauseKind.JOB_RUNNING,
              object,
              Text.of("diagnosis.job-running", job, situation.age(object.created())))
          .advise(Text.of("diagnosis.job-running-advice"));
    }
    Suspect suspect =
        new Suspect(CauseKind.JOB_SUSPENDED, object, Text.of("diagnosis.job-suspended", job));
    return object.labels().containsKey("kueue.x-k8s.io/queue-name")
        ? suspect.advise(Text.of("diagnosis.job-queued"))
        : suspect.fix(ProposedFix.restore(object, "/spec/suspend", BooleanNode.FALSE));
  }
}
