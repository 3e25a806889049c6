package dev.tasuki.runbook.parse;

import dev.tasuki.values.message.Text;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The keys of a step besides the one that sets its kind. Each has the kinds that allow it, and a
 * description for messages and editor tooltips.
 */
public enum StepKey {
  ID("id", Where.ALL, "The step's name, unique in the file, in camelCase."),
  TITLE("title", Where.ALL, "The title that is shown instead of the id."),
  WHEN("when", Where.ALL, "An expression; if it is false, the step is skipped."),
  ON_FAILURE(
      "on-failure",
      Where.ALL,
      "What follows if it fails for good: hold, continue or undo. On a group: the default inside."),
  WITH("with", Where.ACTION_OR_RUN, "Inputs, by name; texts may be templates: \"${…}\"."),
  UNTIL(
      "until", Where.ACTION, "An expression over \"result\"; the read is repeated until it holds."),
  EVERY("every", Where.ACTION, "The pause between two tries; at least 5s."),
  STABLE("stable", Where.ACTION, "How long \"until\" must have held."),
  WITHIN("within", Where.ACTION, "How long \"until\" may take at most."),
  STATUS(
      "status",
      Where.ACTION,
      "A text over \"result\": what \"until\" sees, shown while it waits and if it fails."),
  GIVE_UP("give-up", Where.ACTION, "An expression over \"result\" that fails it at once."),
  RETRY_FROM(
      "retry-from",
      Where.ACTION,
      "The change before it that a retry starts anew, once this read has given up."),
  KEEP(
      "keep",
      Where.ACTION,
      "Name to expression over \"result\"; only these are the output and enter the history."),
  EVIDENCE("evidence", Where.ACTION, "The title under which input and full answer are sealed."),
  TIMEOUT(
      "timeout",
      Where.ACTION_OR_GROUP,
      "How long all attempts of an action, or a whole group, may take."),
  ON_TIMEOUT("on-timeout", Where.LATE, "What follows if it is late: hold, continue or undo."),
  GATE(
      "gate",
      Where.COVERING,
      "The approval request that must be approved before anything changes."),
  GUARDS("guards", Where.COVERING, "Guards, read afresh before every disruptive change inside."),
  LOCK("lock", Where.COVERING, "A name, or several, that one run holds at a time."),
  TARGET("target", Where.COVERING, "Another configured cluster or account than the run's."),
  FINALLY("finally", Where.COVERING, "Steps that run when this is left, however it is left."),
  UNDO(
      "undo",
      Where.ACTION,
      "Steps that take the change back, or { none: WHY }, or for a script another script; the catalogue's inverse if left out."),
  PROBE(
      "probe",
      Where.ACTION,
      "A read that finds out whether a lost attempt happened: { action, with, happened }."),
  VERIFY("verify", Where.COVERING, "{ none: WHY } says why no read waits for the effect."),
  RISK("risk", Where.ACTION, "A higher risk than the catalogue's."),
  MODE("mode", Where.RUN, "How far the child goes: diagnose, propose or execute."),
  WAIT("wait", Where.RUN, "Whether the child's end is awaited; true if left out."),
  FOREACH(
      "foreach",
      Where.GROUP,
      "Runs the steps for each item: { in, as, at-most, max, stop-after, waves, tolerate, repeats }."),
  OTHERWISE("otherwise", Where.CHOOSE, "The steps if no case holds; may be []."),
  MESSAGE("message", Where.ASSERT, "The message that is shown if it does not hold.");

  private enum Where {
    ALL,
    COVERING,
    ACTION,
    RUN,
    ACTION_OR_RUN,
    ACTION_OR_GROUP,
    LATE,
    GROUP,
    CHOOSE,
    ASSERT
  }

  private final String word;
  private final Where where;
  private final String meaning;

  StepKey(String word, Where where, String meaning) {
    this.word = word;
    this.where = where;
    this.meaning = meaning;
  }

  public static Optional<StepKey> of(String word) {
    return Arrays.stream(values()).filter(key -> key.word.equals(word)).findFirst();
  }

  /** As it is written in a runbook. */
  public String word() {
    return word;
  }

  public List<StepKind> kinds() {
    return switch (where) {
      case ALL -> StepKind.ALL;
      case COVERING -> StepKind.COVERING;
      case ACTION -> List.of(StepKind.ACTION);
      case RUN -> List.of(StepKind.RUN);
      case ACTION_OR_RUN -> List.of(StepKind.ACTION, StepKind.RUN);
      case ACTION_OR_GROUP ->
          List.of(
              StepKind.ACTION, StepKind.GROUP, StepKind.LOOP, StepKind.PARALLEL, StepKind.CHOOSE);
      case LATE ->
          List.of(
              StepKind.ACTION,
              StepKind.ASK,
              StepKind.GROUP,
              StepKind.LOOP,
              StepKind.PARALLEL,
              StepKind.CHOOSE);
      case GROUP -> List.of(StepKind.GROUP, StepKind.LOOP);
      case CHOOSE -> List.of(StepKind.CHOOSE);
      case ASSERT -> List.of(StepKind.ASSERT);
    };
  }

  /** One sentence. */
  public String meaning() {
    return meaning;
  }

  /** Whether a step of a guard may have it. */
  public boolean inGuards() {
    return switch (this) {
      case UNTIL, STATUS, RETRY_FROM, GATE, GUARDS, LOCK, FINALLY, UNDO, PROBE, VERIFY, RISK ->
          false;
      case ID,
          TITLE,
          WHEN,
          ON_FAILURE,
          WITH,
          EVERY,
          STABLE,
          WITHIN,
          GIVE_UP,
          KEEP,
          EVIDENCE,
          TIMEOUT,
          ON_TIMEOUT,
          TARGET,
          MODE,
          WAIT,
          FOREACH,
          OTHERWISE,
          MESSAGE ->
          true;
    };
  }

  /** Why it does not stand beside this kind. */
  public Text complaint(StepKind kind) {
    List<Text> where =
        kinds().stream()
            .filter(one -> one != StepKind.LOOP)
            .map(StepKind::word)
            .map(name -> Text.of("subject.quoted", name))
            .toList();
    return Text.of("misplaced.key", word, Text.join(", ", where), kind.word());
  }

  /** What to write instead, where that is known. */
  public Optional<Text> instead(StepKind kind) {
    Text hint =
        switch (this) {
          case WITHIN, MESSAGE ->
              kind == StepKind.ASK || kind == StepKind.FINISH
                  ? Text.of("misplaced.inside.hint", kind.word())
                  : Text.EMPTY;
          case TIMEOUT ->
              switch (kind) {
                case ASK -> Text.of("misplaced.within.hint");
                case RUN -> Text.of("misplaced.timeout.hint");
                default -> Text.EMPTY;
              };
          case UNTIL, EVERY, STABLE, STATUS, GIVE_UP, RETRY_FROM -> Text.of("misplaced.until.hint");
          case GATE, GUARDS, LOCK, FINALLY -> Text.of("misplaced.cover.hint");
          case UNDO -> Text.of("misplaced.undo.hint");
          case KEEP, EVIDENCE, PROBE, RISK -> Text.of("misplaced.actions.hint");
          case WITH -> kind == StepKind.FINISH ? Text.of("misplaced.finish.hint") : Text.EMPTY;
          case FOREACH -> Text.of("misplaced.foreach.hint");
          case OTHERWISE -> Text.of("misplaced.choose.hint");
          case ON_TIMEOUT -> Text.of("misplaced.late.hint");
          case ID, TITLE, WHEN, ON_FAILURE, TARGET, VERIFY, MODE, WAIT -> Text.EMPTY;
        };
    return Optional.of(hint).filter(text -> !text.isEmpty());
  }
}
