package dev.tasuki.starter.alert;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What an alert post is answered: the runs that it started or joined.
 *
 * @param heldBack what a breaker did not let it start; left out where nothing was
 * @param notStarted alerts that a runbook answers, or that cannot be read, and for which nothing
 *     could be started; left out where there is none, and at most {@value #SHOWN}
 * @param moreNotStarted how many of those are not listed; left out where all are
 */
public record AlertAnswer(
    List<Run> runs,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<HeldBack> heldBack,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<NotStarted> notStarted,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int moreNotStarted) {
  /** So many reasons are listed. */
  static final int SHOWN = 100;

  public AlertAnswer {
    runs = List.copyOf(runs);
    heldBack = List.copyOf(heldBack);
    notStarted = List.copyOf(notStarted);
  }

  /**
   * A run.
   *
   * @param state {@code started}, {@code joined}, or {@code proposed}: it only diagnoses, and tells
   *     users
   */
  public record Run(String id, String state) {}

  /**
   * An alert for which nothing was started.
   *
   * @param alert its name; empty where it cannot be read
   * @param runbook that answers it; empty where it cannot be read
   * @param code of the reason, such as {@code TSK319}
   * @param message what is wrong and what to do next
   */
  public record NotStarted(String alert, String runbook, String code, String message) {}

  /**
   * A start that is only proposed to users, once for all alerts of the runbook and target.
   *
   * @param code {@code TSK336} after too many runs, {@code TSK337} where the runbook seems to
   *     trigger itself
   * @param until when alerts start it again; absent where a person has to say so
   * @param command by which a person starts it
   */
  public record HeldBack(
      String runbook,
      String target,
      String code,
      String message,
      Optional<Instant> until,
      String command) {}
}
