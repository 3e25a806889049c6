package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ChangedFields;
import dev.tasuki.activities.kubernetes.object.FieldHandler;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.Resumed;
import dev.tasuki.activities.kubernetes.object.ServingPods;
import dev.tasuki.activities.kubernetes.view.ChangeMark;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.workload.Scale;
import dev.tasuki.catalogue.kubernetes.workload.Scale.Input;
import dev.tasuki.catalogue.kubernetes.workload.Scale.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Sets the replicas of a workload by its scale. */
public record ScaleHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output>, FieldHandler<Input, Output> {
  private static final String PREVIOUS = "previous";

  @Override
  public ChangedFields changes(Input input) {
    return ChangedFields.of(place(input), ChangeMark.REPLICAS);
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    refuseOutside(input);
    OneObject workload = new OneObject(clients, attempt, place(input));
    // What guards it stands on the workload; its version is the scale's.
    GenericKubernetesResource whole = workload.getToChange(contract().name());
    GenericKubernetesResource read = workload.get("scale");
    String scaledBy = scaledBy(input, attempt);
    String uid = read.getMetadata().getUid();
    long now = replicas(read);
    ScaleMark mark = new ScaleMark(workload, place(input), attempt);
    if (now == input.replicas()) {
      Optional<Long> before =
          Resumed.noted(attempt.call(), uid).map(noted -> Tree.number(noted, PREVIOUS));
      boolean ours = before.isPresent();
      Output output = output(ours, before.orElse(now), scaledBy, read, read);
      return Prepared.inSteps(
              facts(read, scaledBy),
              () ->
                  effects(
                      Text.of("effect.changes-nothing", Text.of("replicas.already", now)),
                      scaledBy),
              () -> ours ? marked(output, input, mark) : new Outcome<>(output, false))
          .afterLoss(Resumed.facts(attempt.call(), Scale.UID, uid));
    }
    refuseOther(input, now);
    Text effect = effect(input, now);
    List<Text> effects = new ArrayList<>(effects(effect, scaledBy));
    if (input.replicas() < now) {
      effects.add(1, ServingPods.scaledDown(whole, now, input.replicas()));
    }
    return Prepared.awaited(
            facts(read, scaledBy),
            effects,
            () -> {
              attempt.progress(Map.of("uid", uid, PREVIOUS, now), effect);
              GenericKubernetesResource after = workload.merge(whole, patch(input), "scale");
              return output(true, now, scaledBy, read, after);
            },
            output -> marked(output, input, mark))
        .rehearsedBy(() -> workload.rehearseMerge(whole, patch(input), "scale"));
  }

  private Outcome<Output> marked(Output output, Input input, ScaleMark mark) {
    Optional<String> version = mark.leave(output.uid(), output.previous(), input.replicas());
    return new Outcome<>(atVersion(output, version.orElse(output.resourceVersion())), true);
  }

  @Override
  public Output atVersion(Output output, String resourceVersion) {
    return new Output(
        output.changed(),
        output.previous(),
        output.scaledBy(),
        output.uid(),
        output.resourceVersionBefore(),
        resourceVersion);
  }

  private static List<Text> effects(Text effect, String scaledBy) {
    return scaledBy.isEmpty()
        ? List.of(effect)
        : List.of(effect, Text.of("scale.has-autoscaler", scaledBy));
  }

  private static SortedMap<String, Object> facts(GenericKubernetesResource read, String scaledBy) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(Scale.UID, read.getMetadata().getUid());
    facts.put(Scale.SCALED_BY, scaledBy);
    if (scaledBy.isEmpty()) {
      facts.put(Scale.REPLICAS, replicas(read));
    }
    return facts;
  }

  private Text effect(Input input, long now) {
    return Text.of(
        input.replicas() == 0 ? "replicas.none" : "scale.from-to",
        place(input).shown(),
        now,
        input.replicas());
  }

  private static Map<String, Object> patch(Input input) {
    return Map.of("spec", Map.of("replicas", input.replicas()));
  }

  private static void refuseOutside(Input input) {
    if (input.replicas() < input.atLeast() || input.replicas() > input.atMost()) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID,
          Text.of("scale.out-of-range", input.replicas(), input.atLeast(), input.atMost()));
    }
  }

  private void refuseOther(Input input, long now) {
    if (input.from() >= 0 && input.from() != now) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT,
          Text.of("scale.unexpected", place(input).shown(), now, input.from()));
    }
  }

  private String scaledBy(Input input, Attempt attempt) {
    return new Scalers(clients.reading(attempt.call())).of(place(input));
  }

  private ObjectPlace place(Input input) {
    return Workloads.place(contract().name(), input.kind(), input.namespace(), input.name());
  }

  private static long replicas(GenericKubernetesResource scale) {
    return Tree.number(scale, "spec", "replicas");
  }

  private static Output output(
      boolean changed,
      long previous,
      String scaledBy,
      GenericKubernetesResource before,
      GenericKubernetesResource after) {
    return new Output(
        changed,
        previous,
        scaledBy,
        before.getMetadata().getUid(),
        before.getMetadata().getResourceVersion(),
        after.getMetadata().getResourceVersion());
  }
}
