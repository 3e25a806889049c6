package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;

/** Marks and recognises the Jobs that steps create. */
public final class Jobs {
  public static final Map<String, String> LABELS = Map.of("app.kubernetes.io/managed-by", "tasuki");

  private static final String DIGEST = "tasuki.dev/spec-digest";
  private static final String JOB_LABEL = "batch.kubernetes.io/job-name";

  private Jobs() {}

  /** Returns a Job that names its run, its step and the digest of its specification. */
  public static Job of(ActionCall call, String namespace, String name, JobSpec spec) {
    return new JobBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(namespace)
        .withLabels(LABELS)
        .addToAnnotations(DIGEST, Json.digest(Json.tree(spec)))
        .addToAnnotations("tasuki.dev/run", call.run().workflowId())
        .addToAnnotations("tasuki.dev/step", call.step())
        .endMetadata()
        .withSpec(spec)
        .build();
  }

  /** Whether both were made from one specification, whatever the API server has added since. */
  public static boolean sameSpec(Job wanted, Job found) {
    return Metadata.annotation(wanted, DIGEST).equals(Metadata.annotation(found, DIGEST));
  }

  /** Its pods, the last one first. */
  public static List<Pod> pods(KubernetesClient client, Job found) {
    return client
        .pods()
        .inNamespace(found.getMetadata().getNamespace())
        .withLabel(JOB_LABEL, found.getMetadata().getName())
        .list()
        .getItems()
        .stream()
        .filter(pod -> Metadata.ownedBy(pod, found.getMetadata().getUid()))
        .sorted((a, b) ->
            b.getMetadata()
                .getCreationTimestamp()
                .compareTo(a.getMetadata().getCreationTimestamp()))
        .toList();
  }
}
