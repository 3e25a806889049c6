package dev.tasuki.runs.breaker;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An open circuit breaker: alerts only propose this runbook on this target, and do not start it.
 *
 * @param until when it closes automatically; absent if a user must close it
 * @param count how many runs tripped it, within an hour or in a row
 * @param runs the ids of the latest of them, oldest first; at most {@value StormBoard#SHOWN}
 * @param alert the alert that was suppressed last
 * @param command the command that starts that alert's run manually
 * @param heldBack how many alerts were suppressed, including repeats
 * @param told when users were last notified
 * @param cooldown the minimum time between notifications
 */
public record Breaker(
    String target,
    String runbook,
    Kind kind,
    Instant opened,
    Optional<Instant> until,
    int count,
    List<String> runs,
    String alert,
    String command,
    int heldBack,
    Instant told,
    Duration cooldown) {
  public Breaker {
    runs = List.copyOf(runs);
  }

  /**
   * Whether the limit for all runbooks on its target opened it. That of one runbook is always
   * lower.
   */
  public boolean ofAllRunbooks() {
    return kind == Kind.STORM && count >= StormBoard.MOST;
  }

  /** The word by which texts for users tell why it opened. */
  public String cause() {
    return ofAllRunbooks() ? "target" : kind.word();
  }

  /** What opened it. */
  public enum Kind {
    /** Alerts started the runbook too often. */
    STORM,
    /** What the runbook changed seems to bring back its own alert. */
    LOOP;

    @JsonValue
    public String word() {
      return switch (this) {
        case STORM -> "storm";
        case LOOP -> "loop";
      };
    }
  }

  /** The code of what it does to an alert. */
  @JsonIgnore
  public RunbookError error() {
    return switch (kind) {
      case STORM -> RunbookError.BREAKER_OPEN;
      case LOOP -> RunbookError.LOOP_BROKEN;
    };
  }

  /** What is held back, why, until when, and what a person can do, in one line. */
  public Text inWords() {

    Text why =
        switch (kind) {
          case STORM ->
              ofAllRunbooks()
                  ? Text.of("breaker.target-storm", count, target)
                  : Text.of("breaker.storm", runbook, target, count);
          case LOOP -> Text.of("breaker.loop", runbook, target, count);
        };
    return Text.of(
        "breaker.open",
        why,
        until.map(at -> Text.of("breaker.until-time", at)).orElse(Text.of("breaker.until-closed")),
        command,
        close());
  }

  public String close() {
    return "tasuki breakers close " + runbook + " --target " + target + " --reason TEXT";
  }

  public boolean open(Instant now) {
    return until.filter(end -> !end.isAfter(now)).isEmpty();
  }

  boolean is(String which) {
    return runbook.equals(which);
  }

  Breaker after(StormAsk ask, Instant now) {
    return new Breaker(
        target,
        runbook,
        kind,
        opened,
        until,
        count,
        runs,
        ask.alert(),
        ask.command(),
        heldBack + 1,
        dueAt(now) ? now : told,
        cooldown);
  }

  /** Whether users have heard nothing of it for long. */
  boolean dueAt(Instant now) {
    return !told.plus(cooldown).isAfter(now);
  }
}
