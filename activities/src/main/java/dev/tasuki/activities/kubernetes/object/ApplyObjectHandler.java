package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.ObjectDifferences;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.kubernetes.ApplyObject;
import dev.tasuki.catalogue.kubernetes.ApplyObject.Input;
import dev.tasuki.catalogue.kubernetes.ApplyObject.Output;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies a manifest to create or update an object. */
public record ApplyObjectHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output>, FieldHandler<Input, Output> {
  private static final String CREATES = Text.of("apply.creates").english();
  private static final int MOST_TAKEN = 100;
  private static final String UID = "uid";

  /**
   * The planned apply.
   *
   * @param found the current object; absent if there is none
   * @param then the object after a dry run
   * @param manifest the full manifest, including preconditions
   * @param fields the fields that change
   */
  private record Plan(
      OneObject object,
      Optional<GenericKubernetesResource> found,
      GenericKubernetesResource then,
      SortedMap<String, Object> manifest,
      List<String> fields,
      List<Ownership> taken,
      boolean force) {
    SortedMap<String, Object> facts() {
      SortedMap<String, Object> facts = new TreeMap<>();
      facts.put(
          ApplyObject.UID,
          fields.isEmpty()
              ? List.of()
              : found.map(object -> List.of(object.getMetadata().getUid())).orElse(List.of()));
      facts.put(ApplyObject.FIELDS, fields);
      facts.put(ApplyObject.TAKEN_OVER, takenOver());
      return facts;
    }

    /** Of the object as it is; empty if there is none. */
    String uid() {
      return found.map(object -> object.getMetadata().getUid()).orElse("");
    }

    List<String> takenOver() {
      return taken.stream().map(Ownership::taken).toList();
    }
  }

  @Override
  public ChangedFields changes(Input input) {
    return ChangedFields.of(place(input), input.manifest());
  }

  @Override
  public GenericKubernetesResource rehearsed(
      Input input, Attempt attempt, GenericKubernetesResource found) {
    ObjectPlace place = place(input);
    return new OneObject(clients, attempt, place)
        .rehearseApply(manifest(place, input, Optional.of(found)), true);
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Plan plan = plan(input, attempt);
    List<Text> effects = effects(input, plan);
    if (plan.fields().isEmpty()) {
      Outcome<Output> already = already(plan, attempt.call());
      return Prepared.nothing(plan.facts(), effects, already.output(), already.changed())
          .afterLoss(attempt.call().approvedFacts().orElseGet(plan::facts));
    }
    return Prepared.change(
        plan.facts(),
        effects,
        () -> {
          if (!plan.taken().isEmpty() && attempt.call().approvedFacts().isEmpty()) {
            throw conflict(input, plan.taken(), Text.of("apply.needs-gate"));
          }
          attempt.progress(
              Map.of(UID, plan.uid()), Text.of("apply.applying", place(input).shown()));
          return output(plan, send(input, plan, attempt));
        });
  }

  private GenericKubernetesResource send(Input input, Plan plan, Attempt attempt) {
    if (plan.found().isEmpty()) {
      return plan.object().apply(plan.manifest(), plan.force());
    }
    Map<String, Object> marked =
        AppliedMark.added(
            plan.manifest(), changes(input).pointers(), plan.found().get(), plan.then(), attempt);
    // Force takes nothing more than the mark, since the request is bound to the version that the
    // dry run has seen.
    return plan.object().apply(marked, plan.force() || AppliedMark.stays(plan.then()));
  }

  /**
   * The object already matches, so nothing is sent. A change made by a lost attempt still belongs
   * to this step, and its undo must revert it.
   */
  private static Outcome<Output> already(Plan plan, ActionCall call) {
    GenericKubernetesResource now = plan.found().orElseThrow();
    Optional<String> noted = call.hint().map(hint -> Tree.text(hint, UID));
    boolean made = noted.filter(String::isEmpty).isPresent() && call.hint().get().containsKey(UID);
    boolean ours = made || noted.filter(now.getMetadata().getUid()::equals).isPresent();
    return new Outcome<>(
        new Output(
            ours,
            made,
            now.getMetadata().getUid(),
            now.getMetadata().getResourceVersion(),
            now.getMetadata().getResourceVersion(),
            List.of()),
        ours);
  }

  private static Output output(Plan plan, GenericKubernetesResource now) {
    return new Output(
        true,
        plan.found().isEmpty(),
        now.getMetadata().getUid(),
        plan.found().map(before -> before.getMetadata().getResourceVersion()).orElse(""),
        now.getMetadata().getResourceVersion(),
        plan.takenOver());
  }

  private List<Text> effects(Input input, Plan plan) {
    String what = place(input).shown();
    List<Text> effects = new ArrayList<>();
    plan.taken()
        .forEach(one -> effects.add(Text.of("progress.apply.takes", one.field(), one.manager())));
    if (plan.found().isEmpty()) {
      effects.add(Text.of("apply.makes", what));
      return Effects.of(effects, Effects.data(ObjectDifferences.of(plan.manifest())));
    }
    if (plan.found().get().getMetadata().getDeletionTimestamp() != null) {
      effects.add(Text.of("object.already-deleting", what));
    }
    effects.add(Text.of(plan.fields().isEmpty() ? "apply.same" : "apply.changes", what));
    return Effects.of(effects, Effects.data(plan.fields()));
  }

  @Override
  public Output atVersion(Output output, String resourceVersion) {
    return new Output(
        output.changed(),
        output.created(),
        output.uid(),
        output.resourceVersionBefore(),
        resourceVersion,
        output.takenOver());
  }

  @Override
  public ContractFacts facts(Input input, Attempt attempt) {
    return place(input).facts(contract(), input.apiVersion());
  }

  private ObjectPlace place(Input input) {
    return ObjectPlace.given(
        contract().name(), input.apiVersion(), input.kind(), input.namespace(), input.name());
  }

  private Plan plan(Input input, Attempt attempt) {
    GivenFields.check(contract().name(), "manifest", input.manifest());
    ObjectPlace place = place(input);
    OneObject object = new OneObject(clients, attempt, place);
    Optional<GenericKubernetesResource> found = object.findToChange(contract().name());
    SortedMap<String, Object> manifest = manifest(place, input, found);
    List<Ownership> taken = List.of();
    boolean force = false;
    GenericKubernetesResource then;
    try {
      then = object.rehearseApply(manifest, false);
    } catch (KubernetesClientException e) {
      taken = Ownership.of(e);
      if (taken.isEmpty()) {
        throw e;
      }
      force = true;
      then = object.rehearseApply(manifest, true);
      if (found.isPresent() && takesItsOwnBack(found.get(), then, taken, input, attempt)) {
        taken = List.of();
      } else if (!input.force()) {
        throw conflict(input, taken, Text.of("apply.use-force"));
      }
      if (taken.size() > MOST_TAKEN) {
        throw conflict(input, taken, Text.of("apply.too-many", MOST_TAKEN));
      }
    }
    if (found.isPresent()) {
      new RunProtections(found.get(), place, attempt).checkChange(then);
    }
    List<String> fields =
        found.isPresent() ? AppliedMark.differences(found.get(), then) : List.of(CREATES);
    return new Plan(
        object, found, then, manifest, fields, fields.isEmpty() ? List.of() : taken, force);
  }

  private static boolean takesItsOwnBack(
      GenericKubernetesResource found,
      GenericKubernetesResource forced,
      List<Ownership> taken,
      Input input,
      Attempt attempt) {
    return HelmFields.of(found)
        .filter(
            helm -> new HandedBackMark(found, helm, attempt).covers(taken, forced, input.force()))
        .isPresent();
  }

  private static SortedMap<String, Object> manifest(
      ObjectPlace place, Input input, Optional<GenericKubernetesResource> found) {
    SortedMap<String, Object> metadata = GivenFields.metadata(input.manifest());
    metadata.put("name", place.name());
    if (!place.namespace().isEmpty()) {
      metadata.put("namespace", place.namespace());
    }
    metadata.put(
        "resourceVersion",
        found
            .map(object -> object.getMetadata().getResourceVersion())
            .orElse(OneObject.NO_VERSION));
    found.ifPresent(object -> metadata.put("uid", object.getMetadata().getUid()));
    SortedMap<String, Object> manifest = new TreeMap<>(input.manifest());
    manifest.put("apiVersion", place.apiVersion());
    manifest.put("kind", place.kind());
    manifest.put("metadata", metadata);
    return manifest;
  }

  private RunbookException conflict(Input input, List<Ownership> owned, Text hint) {
    return new RunbookException(
        RunbookError.TARGET_CONFLICT,
        Text.of(
            "apply.conflict",
            contract().name(),
            place(input).shown(),
            ShortList.inWords(owned.stream().map(Ownership::owned).toList(), 10),
            hint));
  }
}
