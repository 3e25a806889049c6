package dev.tasuki.workflows.interpreter.changes;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.changes.ChangeOutcome.Failed;
import dev.tasuki.workflows.interpreter.changes.ChangeOutcome.NoEffect;
import dev.tasuki.workflows.interpreter.changes.ChangeOutcome.Succeeded;
import dev.tasuki.workflows.interpreter.changes.ChangeOutcome.Unfinished;
import dev.tasuki.workflows.interpreter.changes.ChangeOutcome.Unknown;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The tries of one step. It owns every transition in the package's diagram, and throws {@link
 * IllegalStateException} for an impossible one.
 */
@JsonFields
public final class Tries {
  private transient ChangeOutcome outcome = new NoEffect();

  /** The tries before the current one that still need their own undo, the latest last. */
  private final List<Try> earlier = new ArrayList<>();

  private final List<Try> undone = new ArrayList<>();

  /** The tries that the current one repeats, and that its undo covers too. */
  private List<Try.Sent> repeated = List.of();

  private Optional<Instant> lastAttemptAt = Optional.empty();
  private Optional<Instant> sentAt = Optional.empty();

  /** Whether an answer has said that there was something to change. */
  private boolean changed;

  /** Whether the step had changed nothing before the attempts that are now in doubt. */
  private boolean untouchedBefore;

  private Optional<Try.Approval> approval = Optional.empty();
  private Optional<SortedMap<String, Object>> forUndo = Optional.empty();
  private Optional<Object> forCleanup = Optional.empty();

  /** It was confirmed without the fields that its undo reads. */
  private boolean resultLacking;

  public Tries() {}

  /** Releases up to 0.5.0 have stored only the three flags. */
  @JsonCreator
  Tries(
      @JsonProperty("began") boolean began,
      @JsonProperty("unknown") boolean unknown,
      @JsonProperty("changed") boolean changed,
      @JsonProperty("result") Optional<ChangeOutcome> stored) {
    this.changed = changed;
    ChangeOutcome acted = changed ? new Succeeded() : new Unfinished();
    outcome = stored.orElse(unknown ? new Unknown(began) : began ? acted : new NoEffect());
  }

  @JsonProperty("result")
  Optional<ChangeOutcome> stored() {
    return lastAttemptAt.map(_ -> outcome);
  }

  /** Whether an attempt of the current try may have acted. */
  @JsonProperty
  public boolean began() {
    return switch (outcome) {
      case NoEffect _ -> false;
      case Unknown it -> it.counts();
      case Unfinished _, Failed _, Succeeded _ -> true;
    };
  }

  @JsonProperty
  public boolean unknown() {
    return outcome instanceof Unknown;
  }

  public ChangeOutcome outcome() {
    return outcome;
  }

  public boolean changed() {
    return changed;
  }

  public void approve(Try.Approval given) {
    approval = Optional.of(given);
  }

  public Optional<Try.Approval> approval() {
    return approval;
  }

  /**
   * Notes whether the step is still without effect, for the case that the next attempt is ruled
   * out.
   */
  public void prepareAttempt() {
    if (!unknown()) {
      untouchedBefore = !began();
    }
  }

  public void send(Instant now) {
    require(undone.isEmpty(), "A change cannot be sent after its undo has begun.");
    lastAttemptAt = Optional.of(now);
  }

  /**
   * An attempt has reached its target, and has not reported success. That answers no earlier doubt.
   */
  public void act() {
    moveTo(unknown() ? new Unknown(true) : new Unfinished());
  }

  public void fail() {
    require(began(), "Only work that has begun can fail.");
    moveTo(unknown() ? outcome : new Failed());
  }

  public void succeed(boolean hasChanged) {
    changed = hasChanged;
    moveTo(new Succeeded());
  }

  private void moveTo(ChangeOutcome next) {
    outcome = next;
    sentAt = sentAt.or(() -> lastAttemptAt);
  }

  public void doubt() {
    outcome = new Unknown(began());
  }

  /**
   * The run stops asking without an answer, so an attempt that may have acted counts as a change.
   */
  public void stopDoubting() {
    if (unknown()) {
      outcome = began() ? new Unfinished() : new NoEffect();
    }
  }

  /**
   * A probe or a responder has said that the lost attempt had no effect. Earlier attempts still
   * count.
   */
  public void ruleOut(boolean wasFirstAttempt) {
    require(unknown(), "Only an unknown outcome can be ruled out.");
    stopDoubting();
    if (wasFirstAttempt || untouchedBefore) {
      forget();
    } else if (!repeated.isEmpty()) {
      sentAt = Optional.empty();
    }
  }

  /** The next try starts from nothing. A doubt stays. */
  public void forget() {
    outcome = unknown() ? new Unknown(false) : new NoEffect();
    sentAt = Optional.empty();
    repeated = List.of();
  }

  /** The step will act again, and one undo will cover both tries. */
  public void repeat() {
    repeated = sent();
    sentAt = Optional.empty();
  }

  /** The step will act again, and what it has changed so far needs an undo of its own. */
  public void shelve(Optional<Try> made) {
    made.ifPresent(earlier::add);
    forget();
    forUndo = Optional.empty();
    forCleanup = Optional.empty();
  }

  /** The step will act with other inputs, which its approval does not cover. */
  public void replaceInputs(Optional<Try> made) {
    require(!unknown(), "Inputs cannot be replaced while the outcome is unknown.");
    shelve(made);
    approval = Optional.empty();
  }

  /** Makes the latest earlier try the current one, so that the undo gets its values. */
  public Try turnToEarlier(Optional<Try> justUndone) {
    require(!earlier.isEmpty(), "No earlier try is left to undo.");
    justUndone.ifPresent(undone::add);
    Try next = earlier.removeLast();
    approval = next.approval();
    forUndo = next.forUndo();
    forCleanup = next.forCleanup();
    changed = true;
    act();
    repeated = next.sent();
    sentAt = Optional.empty();
    return next;
  }

  /** The current try, whose inputs and alterations the step keeps. */
  public Try current(SortedMap<String, Object> input, Alterations altered) {
    return new Try(input, approval, forUndo, forCleanup, forCleanup.map(_ -> altered), sent());
  }

  private List<Try.Sent> sent() {
    return Stream.concat(repeated.stream(), sentAt.map(at -> new Try.Sent(at, outcome)).stream())
        .toList();
  }

  public List<Try> earlier() {
    return List.copyOf(earlier);
  }

  /** The tries after the current one, which a rollback has already passed, the latest last. */
  public List<Try> undone() {
    return List.copyOf(undone).reversed();
  }

  public Optional<SortedMap<String, Object>> forUndo() {
    return forUndo;
  }

  public void keepForUndo(Optional<SortedMap<String, Object>> outputs) {
    forUndo = outputs;
  }

  /** The result that an undo or a {@code finally} reads, given the one that other steps read. */
  public Optional<Object> forCleanup(Optional<Object> result) {
    return result.filter(_ -> !resultLacking).or(() -> forCleanup.map(Kept::read));
  }

  public void keepForCleanup(Optional<Object> written) {
    forCleanup = written;
  }

  public void lacksResult(boolean lacking) {
    resultLacking = lacking;
  }

  private static void require(boolean possible, String otherwise) {
    if (!possible) {
      throw new IllegalStateException(otherwise);
    }
  }
}
