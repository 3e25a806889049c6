package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.workload.StartCronJob;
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

/** A Job that one step makes from a template, at most once. */
record NewJob(KubernetesClients clients, Attempt attempt, String namespace, String name) {
  private static final String BATCH = "batch/v1";
  private static final String TOKEN = "tasuki.dev/step-token";
  private static final Duration KEPT = Duration.ofDays(7);

  /** A Job or CronJob of the same namespace. */
  OneObject beside(String kind, String other) {
    return new OneObject(clients, attempt, new ObjectPlace(BATCH, kind, namespace, other));
  }

  String shown() {
    return namespace + "/" + name;
  }

  /** Present if an earlier attempt has made it. Its source may have expired since. */
  Optional<Prepared<Output>> madeEarlier() {
    return attempt
        .call()
        .approvedFacts()
        .flatMap(facts ->
            beside("Job", name).find().filter(this::isOurs).map(there -> exists(facts, there)));
  }

  Prepared<Output> from(
      GenericKubernetesResource source,
      Map<String, Object> template,
      Map<String, String> annotations,
      Text effect) {
    Map<String, Object> facts =
        Map.of(
            StartCronJob.UID,
            source.getMetadata().getUid(),
            StartCronJob.TEMPLATE,
            Json.digest(template));
    OneObject job = beside("Job", name);
    Optional<GenericKubernetesResource> there = job.find();
    if (there.isPresent()) {
      return exists(facts, there.get());
    }
    Map<String, Object> manifest = manifest(template, annotations);
    return Prepared.change(
            facts,
            List.of(effect),
            () -> new Output(true, job.create(manifest).getMetadata().getUid()))
        .rehearsedBy(() -> job.rehearseCreate(manifest));
  }

  private Prepared<Output> exists(Map<String, ?> facts, GenericKubernetesResource there) {
    return Prepared.nothing(
        facts,
        List.of(Text.of("cronjob.exists", shown())),
        new Output(isOurs(there), there.getMetadata().getUid()),
        isOurs(there));
  }

  private boolean isOurs(GenericKubernetesResource job) {
    return attempt.call().token().equals(job.getMetadata().getAnnotations().get(TOKEN));
  }

  /**
   * It has no owner, and a lifetime of its own: a CronJob may remove its Jobs as soon as they end,
   * and a repeated attempt would then start a second one.
   */
  private Map<String, Object> manifest(Map<String, Object> template, Map<String, String> more) {
    SortedMap<String, Object> annotations =
        new TreeMap<>(Tree.map(template, "metadata", "annotations"));
    annotations.putAll(more);
    annotations.put(TOKEN, attempt.call().token());
    SortedMap<String, Object> spec = new TreeMap<>(Tree.map(template, "spec"));
    spec.put("ttlSecondsAfterFinished", KEPT.toSeconds());
    Map<String, Object> metadata =
        Map.of(
            "name",
            name,
            "labels",
            Tree.map(template, "metadata", "labels"),
            "annotations",
            annotations);
    return Map.of("apiVersion", BATCH, "kind", "Job", "metadata", metadata, "spec", spec);
  }
}
