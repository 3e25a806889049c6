package dev.tasuki.protocol.activity;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.LeavesOutEmpty;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The details of a failure that a handler reports. The Temporal failure's type is the error code.
 *
 * @param code {@link dev.tasuki.values.error.RunbookError#id}
 * @param messageText for users, at most 1,000 characters
 * @param retryAfter the delay that the target asked for
 * @param reset the unique id of the reset or database restore that made the handler refuse to act
 * @param standstill the pause or freeze that blocked the handler
 * @param auditIds as in {@link ActionAnswer}
 * @param noted the attempt's recorded progress, if it may have sent a change; otherwise empty. The
 *     next attempt gets it as its hint
 * @param untouched whether the attempt certainly changed nothing: it sent no change, or the target
 *     rejected each one
 */
@LeavesOutEmpty
public record FailureDetails(
    String code,
    @WithEnglish("message") Text messageText,
    Optional<Duration> retryAfter,
    Optional<String> reset,
    Optional<Standstill> standstill,
    List<String> auditIds,
    SortedMap<String, Object> noted,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean untouched) {
  public FailureDetails {
    auditIds = List.copyOf(auditIds);
    noted = Collections.unmodifiableSortedMap(new TreeMap<>(noted));
  }

  /** Of a handler that sent nothing, or to a target that keeps no audit log. */
  public FailureDetails(
      String code,
      Text message,
      Optional<Duration> retryAfter,
      Optional<String> reset,
      Optional<Standstill> standstill) {
    this(
        code,
        message,
        retryAfter,
        reset,
        standstill,
        List.of(),
        Collections.emptySortedMap(),
        false);
  }

  /** Of a failure that has only its code and its message. */
  public static FailureDetails of(RunbookError error, Text message) {
    return new FailureDetails(
        error.id(), message, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** The same, and what was sent and noted until then. */
  public FailureDetails after(
      List<String> sent, SortedMap<String, Object> progress, boolean nothingChanged) {
    return new FailureDetails(
        code, messageText, retryAfter, reset, standstill, sent, progress, nothingChanged);
  }
}
