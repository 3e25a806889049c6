package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.ObjectDifferences;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.kubernetes.DeleteObject;
import dev.tasuki.catalogue.kubernetes.DeleteObject.Input;
import dev.tasuki.catalogue.kubernetes.DeleteObject.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Deletes an object and waits until it is gone. */
public record DeleteObjectHandler(KubernetesClients clients, InstantSource clock)
    implements ObjectHandler<Input, Output> {
  private static final String ASKED = "askedAt";
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /**
   * The progress of the deletion.
   *
   * @param version the object's version when this step requested the deletion; empty if it never
   *     did
   */
  private record Asked(String version) {
    boolean changed() {
      return !version.isEmpty();
    }
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    OneObject object = new OneObject(clients, attempt, place(input));
    Optional<GenericKubernetesResource> found = object.findToChange(contract().name());
    if (!input.uid().isEmpty()) {
      return prepare(input, attempt, object, found, true);
    }
    Input meant =
        input.withUid(
            attempt
                .call()
                .approvedFacts()
                .map(facts -> Tree.text(facts, DeleteObject.UID))
                .or(() -> found.map(there -> there.getMetadata().getUid()))
                .orElse(""));
    // After a lost attempt, a successor with the same name only shows that the deletion is over.
    boolean repeated = attempt.call().attempt() > 1 || attempt.call().hint().isPresent();
    boolean chosen = attempt.call().approvedFacts().isPresent();
    return prepare(meant, attempt, object, repeated ? approved(found, meant) : found, chosen);
  }

  /** The deletion is only previewed unless an author or an approver has {@code chosen} the UID. */
  private Prepared<Output> prepare(
      Input input,
      Attempt attempt,
      OneObject object,
      Optional<GenericKubernetesResource> found,
      boolean chosen) {
    Map<String, Object> facts = approvalFacts(input, found);
    String what = place(input).shown();
    Asked before = new Asked(attempt.call().hint().map(hint -> Tree.text(hint, ASKED)).orElse(""));
    Function<Asked, Outcome<Output>> waiting = asked -> gone(input, attempt, object, asked);
    if (found.isEmpty()) {
      return Prepared.awaited(
          facts, List.of(Text.of("delete.already-gone", what)), () -> before, waiting);
    }
    GenericKubernetesResource there = found.get();
    String uid = there.getMetadata().getUid();
    boolean beingDeleted = there.getMetadata().getDeletionTimestamp() != null;
    if (!uid.equals(input.uid())) {
      return Prepared.awaited(
          facts,
          List.of(Text.of("delete.other-uid", what, uid, input.uid())),
          () -> {
            if (!beingDeleted) {
              throw another(input, uid);
            }
            return before;
          },
          waiting);
    }
    if (beingDeleted) {
      Text effect = Text.of("deleting.waits", what);
      return Prepared.awaited(facts, effects(there, List.of(effect)), () -> before, waiting);
    }
    refuseUnexpected(input, there);
    new RunProtections(there, place(input), attempt).checkDeletion();
    List<Text> lines = new ArrayList<>(List.of(Text.of("delete.with-uid", what, uid)));
    lines.addAll(ServingPods.deletedWith(there, propagation(input).equals("Orphan")));
    lines.add(whatItOwns(input));
    return Prepared.awaited(
            facts,
            effects(there, lines),
            () -> {
              if (!chosen) {
                throw new RunbookException(
                    RunbookError.INPUT_INVALID, Text.of("delete.needs-uid", what));
              }
              String version = there.getMetadata().getResourceVersion();
              attempt.progress(Map.of(ASKED, version), Text.of("delete.deleting", what));
              boolean sent = object.delete(there, propagation(input), grace(input));
              return sent ? new Asked(version) : before;
            },
            waiting)
        .rehearsedBy(() -> object.rehearseDelete(there, propagation(input), grace(input)));
  }

  private Outcome<Output> gone(Input input, Attempt attempt, OneObject object, Asked asked) {
    Instant end = clock.instant().plus(input.within());
    Optional<GenericKubernetesResource> left = approved(object.find(), input);
    while (left.isPresent() && clock.instant().isBefore(end)) {
      attempt.progress(
          Map.of(ASKED, asked.version()),
          beingDeleted(place(input).shown(), finalizers(left.get())));
      attempt.pause(PAUSE);
      left = approved(object.find(), input);
    }
    return new Outcome<>(
        new Output(
            asked.changed(),
            left.isEmpty(),
            input.uid(),
            asked.version(),
            left.map(there -> there.getMetadata().getResourceVersion()).orElse(""),
            left.map(DeleteObjectHandler::finalizers).orElse(List.of())),
        asked.changed());
  }

  private static List<Text> effects(GenericKubernetesResource there, List<Text> first) {
    return Effects.of(
        first, finalizers(there).stream().map(name -> Text.of("delete.finalizer", name)).toList());
  }

  private static Text whatItOwns(Input input) {
    return switch (input.propagation()) {
      case BACKGROUND -> Text.of("owned.after");
      case FOREGROUND -> Text.of("owned.before");
      case ORPHAN -> Text.of("owned.left");
    };
  }

  @Override
  public ContractFacts facts(Input input, Attempt attempt) {
    return place(input).facts(contract(), input.apiVersion());
  }

  private ObjectPlace place(Input input) {
    return ObjectPlace.given(
        contract().name(), input.apiVersion(), input.kind(), input.namespace(), input.name());
  }

  /** Returns the approved object. An object with the same name but another UID does not count. */
  private static Optional<GenericKubernetesResource> approved(
      Optional<GenericKubernetesResource> found, Input input) {
    return found.filter(there -> there.getMetadata().getUid().equals(input.uid()));
  }

  private static SortedMap<String, Object> approvalFacts(
      Input input, Optional<GenericKubernetesResource> found) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(
        DeleteObject.UID, found.map(there -> there.getMetadata().getUid()).orElse(input.uid()));
    facts.put(
        DeleteObject.FINALIZERS, found.map(DeleteObjectHandler::finalizers).orElse(List.of()));
    return facts;
  }

  private static List<String> finalizers(GenericKubernetesResource object) {
    return object.getMetadata().getFinalizers().stream()
        .sorted()
        .limit(20)
        .map(name -> ObjectDifferences.plain(name, 200))
        .toList();
  }

  private RunbookException another(Input input, String uid) {
    return new RunbookException(
        RunbookError.TARGET_CONFLICT,
        Text.of("delete.replaced", place(input).shown(), uid, input.uid()));
  }

  private void refuseUnexpected(Input input, GenericKubernetesResource there) {
    List<String> unexpected =
        input
            .expectFinalizers()
            .map(expected ->
                finalizers(there).stream().filter(name -> !expected.contains(name)).toList())
            .orElse(List.of());
    if (!unexpected.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT,
          Text.of("delete.finalizers", place(input).shown(), String.join(", ", unexpected)));
    }
  }

  private static String propagation(Input input) {
    return switch (input.propagation()) {
      case BACKGROUND -> "Background";
      case FOREGROUND -> "Foreground";
      case ORPHAN -> "Orphan";
    };
  }

  private static Optional<Long> grace(Input input) {
    return input.gracePeriod().map(Duration::toSeconds);
  }

  private static Text beingDeleted(String object, List<String> finalizers) {
    return finalizers.isEmpty()
        ? Text.of("object.terminating", object)
        : Text.of("delete.held-by-finalizers", object, String.join(", ", finalizers));
  }
}
