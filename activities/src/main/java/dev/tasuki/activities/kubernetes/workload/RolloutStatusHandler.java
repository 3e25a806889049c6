package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.catalogue.kubernetes.workload.RolloutStatus.Input;
import dev.tasuki.catalogue.kubernetes.workload.RolloutStatus.Output;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** Tells how far a rollout is. */
public record RolloutStatusHandler(KubernetesClients clients, InstantSource clock)
    implements ReadingHandler<Input, Output> {
  private static final int PODS = 2_000;

  @Override
  public Output read(Input input, Attempt attempt) {
    ObjectPlace place =
        Workloads.place(contract().name(), input.kind(), input.namespace(), input.name());
    GenericKubernetesResource workload = new OneObject(clients, attempt, place).get();
    RolloutProgress progress = RolloutProgress.of(workload);
    Instant since = readySince(clients.reading(attempt.call()), input, workload);
    boolean none = progress.desired() == 0;
    boolean ready =
        progress.done()
            && (none
                || (since.isAfter(Instant.EPOCH)
                    && !since.plus(input.stableFor()).isAfter(clock.instant())));
    Long generation = workload.getMetadata().getGeneration();
    String revision = Metadata.annotation(workload, Revisions.DEPLOYMENT_REVISION);
    return new Output(
        progress.done(),
        ready,
        progress.failed(),
        progress.because(),
        workload.getMetadata().getUid(),
        generation == null ? 0 : generation,
        revision.matches("[0-9]{1,18}") ? Long.parseLong(revision) : 0,
        progress.desired(),
        progress.updated(),
        progress.available(),
        since);
  }

  private static Instant readySince(
      KubernetesClient client, Input input, GenericKubernetesResource workload) {
    List<Pod> pods =
        Listing.all(
                client.pods().inNamespace(input.namespace()),
                "",
                Workloads.selector(workload),
                PODS)
            .stream()
            .filter(pod -> !PodFields.terminating(pod) && !PodFields.finished(pod))
            .toList();
    Instant latest = Instant.EPOCH;
    for (Pod pod : pods) {
      Instant since =
          pod.getStatus().getConditions().stream()
              .filter(one -> "Ready".equals(one.getType()) && "True".equals(one.getStatus()))
              .map(one -> FlatFields.moment(one.getLastTransitionTime()))
              .findFirst()
              .orElse(Instant.EPOCH);
      if (since.equals(Instant.EPOCH)) {
        return Instant.EPOCH;
      }
      latest = since.isAfter(latest) ? since : latest;
    }
    return latest;
  }
}
