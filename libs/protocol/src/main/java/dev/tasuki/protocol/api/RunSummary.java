package dev.tasuki.protocol.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.runs.view.RunState;
import java.time.Instant;
import java.util.Optional;

/**
 * One line of {@code GET /api/v1/runs?state=S&target=T}.
 *
 * @param waitsFor absent where it does not wait
 * @param lock key of the lock that it waits for
 * @param verified of a run that is done, whether it was measured that the harm is gone; absent if
 *     its runbook does not say
 * @param openedBy of a fix, the member who opened it
 * @param caveat {@code incomplete} if it is done without some of its work, or {@code check-failed}
 *     if it is refused because a check has found a fault
 */
public record RunSummary(
    String id,
    String runbook,
    String target,
    String state,
    String mode,
    String requester,
    Instant started,
    Optional<Instant> ended,
    String now,
    Optional<WaitsFor> waitsFor,
    Optional<String> lock,
    Optional<Boolean> verified,
    Optional<String> openedBy,
    Optional<String> caveat) {
  /** A run that is no fix, and says nothing about verification. */
  public RunSummary(
      String id,
      String runbook,
      String target,
      String state,
      String mode,
      String requester,
      Instant started,
      Optional<Instant> ended,
      String now,
      Optional<WaitsFor> waitsFor,
      Optional<String> lock) {
    this(
        id,
        runbook,
        target,
        state,
        mode,
        requester,
        started,
        ended,
        now,
        waitsFor,
        lock,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Who answers for the run: the member who opened it as a fix, or else its requester. */
  public String accountable() {
    return openedBy.orElse(requester);
  }

  /** As {@link RunState#shown}. */
  public String shownState() {
    return RunState.shown(state, verified, caveat);
  }

  /** The same with another line about what it does now. */
  public RunSummary saying(String line) {
    return new RunSummary(
        id, runbook, target, state, mode, requester, started, ended, line, waitsFor, lock, verified,
        openedBy, caveat);
  }

  /** What a run waits for. */
  public enum WaitsFor {
    /** An answer, or an order for a held step. */
    @JsonProperty("people")
    PEOPLE,
    /** A lock that another run has. */
    @JsonProperty("lock")
    LOCK,
    /** A time, a condition, or what an earlier release does not say. */
    @JsonProperty("other")
    OTHER
  }

  /** Header of a list that goes on: the number of its next page. */
  public static final String NEXT_PAGE = "Tasuki-Next-Page";

  /** Header of a search by object: how many runs it could not read in time. */
  public static final String UNREAD = "Tasuki-Unread-Runs";

  /** Header of a search by object that has not reached the oldest runs: how many it has taken. */
  public static final String SEARCHED = "Tasuki-Searched-Runs";

  /** Header of a list that is cut: how many entries come after it. */
  public static final String LEFT_OUT = "Tasuki-Left-Out";

  /**
   * Header of a list that may lack old runs: the search attribute that Temporal's namespace lacks.
   */
  public static final String MISSING_ATTRIBUTE = "Tasuki-Missing-Attribute";
}
