package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.workload.StartCronJob.Input;
import dev.tasuki.catalogue.kubernetes.workload.StartCronJob.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;

/** Makes a Job from a CronJob. The template, which may hold credentials, stays in the worker. */
public record StartCronJobHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    NewJob job = new NewJob(clients, attempt, input.namespace(), input.job());
    GenericKubernetesResource cronJob =
        job.beside("CronJob", input.cronJob()).getToChange(contract().name());
    // A preview precedes the steps that may end the running Job.
    if (attempt.call().approvedFacts().isPresent()
        && job.beside("Job", input.job()).find().isEmpty()) {
      refuseOverlap(job, cronJob);
    }
    return job.from(
        cronJob,
        Tree.map(cronJob.getAdditionalProperties(), "spec", "jobTemplate"),
        Map.of("cronjob.kubernetes.io/instantiate", "manual"),
        Text.of("cronjob.starts", job.shown(), input.cronJob()));
  }

  /** Kubernetes applies the policy only to the Jobs that its schedule starts. */
  private static void refuseOverlap(NewJob job, GenericKubernetesResource cronJob) {
    if (Tree.text(cronJob, "spec", "concurrencyPolicy").equals("Allow")) {
      return;
    }
    for (Object active : Tree.list(cronJob, "status", "active")) {
      String name = Tree.text(active, "name");
      // The list lags behind the Jobs.
      if (job.beside("Job", name).find().filter(it -> !hasEnded(it)).isPresent()) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID,
            Text.of("cronjob.overlaps", cronJob.getMetadata().getName(), name));
      }
    }
  }

  private static boolean hasEnded(GenericKubernetesResource job) {
    return Tree.list(job, "status", "conditions").stream()
        .filter(it -> Tree.text(it, "status").equals("True"))
        .anyMatch(it -> List.of("Complete", "Failed").contains(Tree.text(it, "type")));
  }
}
