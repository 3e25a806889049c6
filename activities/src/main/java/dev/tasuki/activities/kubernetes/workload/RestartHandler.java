package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ChangedFields;
import dev.tasuki.activities.kubernetes.object.FieldHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.ProtectedObjects;
import dev.tasuki.activities.kubernetes.object.Resumed;
import dev.tasuki.activities.kubernetes.object.RunMark;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.workload.Restart;
import dev.tasuki.catalogue.kubernetes.workload.Restart.Input;
import dev.tasuki.catalogue.kubernetes.workload.Restart.Output;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Replaces the pods of a workload without giving up those that serve for ones that fail. */
public record RestartHandler(KubernetesClients clients, InstantSource clock)
    implements FieldHandler<Input, Output> {

  @Override
  public ChangedFields changes(Input input) {
    return ChangedFields.of(
        Workloads.place(contract().name(), input.kind(), input.namespace(), input.name()),
        Workloads.RESTART_STAMP);
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    String action = contract().name();
    ObjectPlace place = changes(input).place();
    OneObject workload = new OneObject(clients, attempt, place);
    WorkloadPods pods =
        WorkloadPods.of(clients.reading(attempt.call()), workload.getToChange(action));
    for (Pod pod : pods.live()) {
      ObjectPlace at = ObjectPlace.of(Kind.POD, input.namespace(), pod.getMetadata().getName());
      ProtectedObjects.check(clients, attempt.call(), action, at, Optional.of(pod));
    }
    String uid = pods.workload().getMetadata().getUid();
    Instant now = clock.instant();
    boolean atStake = input.all() && !pods.serving(now).isEmpty();
    boolean resumed = RestartLedger.resumes(attempt, uid);
    if (input.all() && !resumed) {
      refuse(input, pods.workload(), atStake, place, attempt);
    }
    return Prepared.inSteps(
        resumed
            ? Resumed.facts(attempt.call(), Restart.UID, uid)
            : Map.of(Restart.UID, uid, Restart.AT_STAKE, atStake ? List.of("serving") : List.of()),
        () -> effects(input, pods, place, attempt, now),
        () -> {
          Output output =
              new RestartRun(input, new FreshPods(clients, attempt, clock, workload), pods).run();
          return new Outcome<>(output, output.changed());
        });
  }

  static boolean pausedByThisRun(GenericKubernetesResource workload, Attempt attempt) {
    return Metadata.annotation(workload, Rollout.PAUSED_BY)
        .equals(RunMark.of(attempt.call().run()));
  }

  private static void refuse(
      Input input,
      GenericKubernetesResource workload,
      boolean atStake,
      ObjectPlace place,
      Attempt attempt) {
    if (Tree.yes(workload, "spec", "paused") && !pausedByThisRun(workload, attempt)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("rollout.is-paused", place.shown(), Text.of("verb.restarted")));
    }
    long atOnce = input.kind().equals(Kind.DEPLOYMENT.word()) ? Workloads.unavailable(workload) : 1;
    if (atStake
        && !input.downtime()
        && !Workloads.surges(workload)
        && atOnce >= Workloads.wanted(workload)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("restart.needs-downtime", place.shown()));
    }
  }

  private List<Text> effects(
      Input input, WorkloadPods pods, ObjectPlace place, Attempt attempt, Instant now) {
    List<Pod> serving = pods.serving(now);
    int failing = pods.live().size() - serving.size();
    long seconds = RestartRun.trial(input, pods, now).toSeconds();
    List<Text> lines = new ArrayList<>();
    if (failing > 0 || !input.all()) {
      lines.add(Text.of("restart.failing", place.shown(), failing));
    }
    if (!input.all()) {
      lines.add(Text.of("stake.none", serving.size()));
    } else if (!serving.isEmpty()) {
      lines.add(Text.of("restart.serving", place.shown()));
      lines.add(Text.of("stake.pods", serving.size()));
      if (Workloads.strategy(pods.workload()).equals("Recreate")) {
        lines.add(Text.of("stake.all-at-once"));
      } else if (failing > 0 || (Workloads.surges(pods.workload()) && !input.downtime())) {
        lines.add(Text.of("stake.kept", seconds));
      } else {
        lines.add(Text.of("stake.first-goes", seconds));
      }
    }
    lines.add(Text.of("restart.stops"));
    lines.addAll(ChangedConfigMaps.since(clients.reading(attempt.call()), serving));
    return lines;
  }
}
