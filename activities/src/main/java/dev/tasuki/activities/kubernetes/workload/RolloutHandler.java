package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ChangedFields;
import dev.tasuki.activities.kubernetes.object.Effects;
import dev.tasuki.activities.kubernetes.object.FieldHandler;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.workload.Rollout.Input;
import dev.tasuki.catalogue.kubernetes.workload.Rollout.Output;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Restarts, rolls back, pauses and resumes a workload. */
public record RolloutHandler(KubernetesClients clients, InstantSource clock)
    implements ObjectHandler<Input, Output>, FieldHandler<Input, Output> {

  @Override
  public ChangedFields changes(Input input) {
    return switch (input.op()) {
      case "undo" -> new ChangedFields(place(input), List.of("/spec/template"), true);
      case "restart" -> ChangedFields.of(place(input), Workloads.RESTART_STAMP);
      default -> ChangedFields.of(place(input), "/spec/paused");
    };
  }

  @Override
  public GenericKubernetesResource rehearsed(
      Input input, Attempt attempt, GenericKubernetesResource found) {
    if (!input.op().equals("undo")) {
      return found;
    }
    ObjectPlace place = place(input);
    RolloutChange change =
        RolloutChange.of(input, place, found, attempt, clients.reading(attempt.call()));
    return new OneObject(clients, attempt, place).rehearseMerge(found, change.patch(), "");
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    ObjectPlace place = place(input);
    OneObject workload = new OneObject(clients, attempt, place);
    GenericKubernetesResource read = workload.getToChange(contract().name());
    RolloutChange change =
        RolloutChange.of(input, place, read, attempt, clients.reading(attempt.call()));
    FreshPods fresh = new FreshPods(clients, attempt, clock, workload);
    Duration trial = input.op().equals("undo") ? input.trial() : Duration.ZERO;
    if (change.patch().isEmpty()) {
      return Prepared.inSteps(
          change.facts(),
          () -> change.effects(),
          () -> {
            RolloutTrial.judge(fresh, trial, place.shown());
            return new Outcome<>(output(change, change.ours(), read, read), change.ours());
          });
    }
    TemplateChange sent =
        Tree.at(change.patch(), "spec", "template").isPresent()
            ? TemplateChange.of(change.patch(), read, change.revision(), trial, fresh)
            : new TemplateChange(change.patch(), List.of());
    List<Text> effects = new ArrayList<>(change.effects());
    effects.addAll(1, sent.stake());
    return Prepared.awaited(
            change.facts(),
            Effects.of(effects, List.of()),
            () -> workload.merge(read, sent.patch(), ""),
            after -> {
              RolloutTrial.judge(fresh, trial, place.shown());
              return new Outcome<>(output(change, true, read, after), true);
            })
        .rehearsedBy(() -> workload.rehearseMerge(read, sent.patch(), ""));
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
