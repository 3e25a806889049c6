package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.Prepared;
import dev.tasuki.catalogue.kubernetes.workload.Rollout.Input;
import dev.tasuki.catalogue.kubernetes.workload.Rollout.Output;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

/** Restarts, rolls back, pauses and resumes a workload. */
public record RolloutHandler(KubernetesClients clients) implements ObjectHandler<Input, Output> {

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    ObjectPlace place = place(input);
    OneObject workload = new OneObject(clients, attempt, place);
    GenericKubernetesResource read = workload.getToChange(contract().name());
    RolloutChange change =
        RolloutChange.of(input, place, read, attempt, clients.reading(attempt.call()));
    if (change.patch().isEmpty()) {
      return Prepared.nothing(
          change.facts(),
          change.effects(),
          output(change, change.ours(), read, read),
          change.ours());
    }
    return Prepared.change(
            change.facts(),
            change.effects(),
            () -> output(change, true, read, workload.merge(read, change.patch(), "")))
        .rehearsedBy(() -> workload.rehearseMerge(read, change.patch(), ""));
  }

  private ObjectPlace place(Input input) {
    return Workloads.place(contract().name(), input.kind(), input.namespace(), input.name());
  }

  private static Output output(
      RolloutChange change,
      boolean changed,
      GenericKubernetesResource before,
      GenericKubernetesResource after) {
    Long generation = after.getMetadata().getGeneration();
    return new Output(
        changed,
        after.getMetadata().getUid(),
        generation == null ? 0 : generation,
        change.revision(),
        FlatFields.text(change.because(), FlatFields.TEXT),
        before.getMetadata().getResourceVersion(),
        after.getMetadata().getResourceVersion());
  }
}
