package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Prepared;
import dev.tasuki.catalogue.kubernetes.workload.StartCronJob.Input;
import dev.tasuki.catalogue.kubernetes.workload.StartCronJob.Output;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.Map;

/** Makes a Job from a CronJob. The template, which may hold credentials, stays in the worker. */
public record StartCronJobHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output> {
  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    NewJob job = new NewJob(clients, attempt, input.namespace(), input.job());
    GenericKubernetesResource cronJob =
        job.beside("CronJob", input.cronJob()).getToChange(contract().name());
    return job.from(
        cronJob,
        Tree.map(cronJob.getAdditionalProperties(), "spec", "jobTemplate"),
        Map.of("cronjob.kubernetes.io/instantiate", "manual"),
        Text.of("cronjob.starts", job.shown(), input.cronJob()));
  }
}
