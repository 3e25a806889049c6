package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Prepared;
import dev.tasuki.catalogue.kubernetes.workload.StartCronJob;
import dev.tasuki.catalogue.kubernetes.workload.StartCronJob.Input;
import dev.tasuki.catalogue.kubernetes.workload.StartCronJob.Output;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Makes a Job from a CronJob. The template, which may hold credentials, stays in the worker. */
public record StartCronJobHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output> {
  private static final String BATCH = "batch/v1";
  private static final String TOKEN = "tasuki.dev/step-token";
  private static final Duration KEPT = Duration.ofDays(7);

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    GenericKubernetesResource cronJob =
        object(attempt, "CronJob", input.namespace(), input.cronJob())
            .getToChange(contract().name());
    SortedMap<String, Object> template =
        Tree.map(cronJob.getAdditionalProperties(), "spec", "jobTemplate");
    Map<String, Object> facts =
        Map.of(
            StartCronJob.UID,
            cronJob.getMetadata().getUid(),
            StartCronJob.TEMPLATE,
            Json.digest(template));
    OneObject job = object(attempt, "Job", input.namespace(), input.job());
    String shown = input.namespace() + "/" + input.job();
    Optional<GenericKubernetesResource> there = job.find();
    if (there.isPresent()) {
      boolean ours =
          attempt.call().token().equals(there.get().getMetadata().getAnnotations().get(TOKEN));
      return Prepared.nothing(
          facts,
          List.of(Text.of("cronjob.exists", shown)),
          new Output(ours, there.get().getMetadata().getUid()),
          ours);
    }
    Map<String, Object> manifest = manifest(input, template, attempt.call().token());
    return Prepared.change(
            facts,
            List.of(Text.of("cronjob.starts", shown, input.cronJob())),
            () -> new Output(true, job.create(manifest).getMetadata().getUid()))
        .rehearsedBy(() -> job.rehearseCreate(manifest));
  }

  private OneObject object(Attempt attempt, String kind, String namespace, String name) {
    return new OneObject(clients, attempt, new ObjectPlace(BATCH, kind, namespace, name));
  }

  /**
   * It has no owner, and a lifetime of its own: a CronJob may remove its Jobs as soon as they end,
   * and a repeated attempt would then start a second one.
   */
  private static Map<String, Object> manifest(
      Input input, SortedMap<String, Object> template, String token) {
    SortedMap<String, Object> annotations =
        new TreeMap<>(Tree.map(template, "metadata", "annotations"));
    annotations.put("cronjob.kubernetes.io/instantiate", "manual");
    annotations.put(TOKEN, token);
    SortedMap<String, Object> spec = new TreeMap<>(Tree.map(template, "spec"));
    spec.put("ttlSecondsAfterFinished", KEPT.toSeconds());
    Map<String, Object> metadata =
        Map.of(
            "name",
            input.job(),
            "labels",
            Tree.map(template, "metadata", "labels"),
            "annotations",
            annotations);
    return Map.of("apiVersion", BATCH, "kind", "Job", "metadata", metadata, "spec", spec);
  }
}
