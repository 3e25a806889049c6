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
            .or(() ->
                job.pods().stream()
                    .max(Pod.bySeverity())
                    .map(pod -> new Failure(situation, job, pod, pod.worst())));
    Suspect suspect =
        failed
            .map(condition -> failed(situation, job, condition))
            .orElseGet(() -> open(situation, job))
            .in(job);
    if (last.isPresent()) {
      Failure failure = last.get();
      String container = failure.container().name();
      if (failure.container().end().isPresent()) {
        suspect.because(Text.of("diagnosis.job-exit", container, failure.exitCode()));
      }
      suspect.at(failure.pod().name(), container).because(failure.log());
    } else if (failed.isPresent() && situation.cluster().hasAll("Pod", job.namespace())) {
      suspect.because(Text.of("diagnosis.job-pods-gone"));
    }
    return Optional.of(suspect);
  }

  private static Suspect failed(Situation situation, Workload job, JsonNode condition) {
    String reason = condition.path("reason").asText();
    ApiObject object = job.resource();
    boolean late = reason.equals("DeadlineExceeded");
    Text summary =
        late
            ? Text.of("diagnosis.job-deadline", job, object.number("/spec/activeDeadlineSeconds"))
            : Text.of("diagnosis.job-failed", job, reason);
    Suspect suspect =
        new Suspect(late ? CauseKind.JOB_DEADLINE : CauseKind.JOB_FAILED, object, summary);
    // A copy would have the same deadline, and batch-rerun runs none of its own Jobs again.
    boolean canBeCopied = object.owner().isEmpty() && !late && !object.name().endsWith("-rerun");
    if (!canBeCopied && !object.owner().startsWith("CronJob/")) {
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
