package dev.tasuki.diagnosis.log;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * All that a container has logged by one template.
 *
 * @param at the last time
 * @param text of the last time, masked; of a stack trace, its root exception
 * @param context what else that entry said, masked
 * @param since when it surged, or else the first time
 * @param count how often since then; 0 for a line that is not parsed yet
 * @param surged the log shows a time in which it was absent or rare
 * @param answers present if these are lines of an access log
 * @param ownTimes the periods that the lines name themselves, if they reached the log much later
 */
public record LogEvent(
    Instant at,
    String text,
    String context,
    LogLevel level,
    Instant since,
    long count,
    boolean surged,
    Optional<Answers> answers,
    Role role,
    Optional<Slowness> slowness,
    Optional<RequestLoad> load,
    Optional<String> ownTimes) {
  /** Why a digest has kept an event. One line may be kept for several reasons. */
  public enum Role {
    /** An error, a count of requests, or the entry with which the log begins or ends. */
    @JsonProperty("summary")
    SUMMARY,
    /** One of the last lines, whatever its level. */
    @JsonProperty("last-line")
    LAST_LINE,
    /** Similar lines that are neither errors nor requests. */
    @JsonProperty("remark")
    REMARK,
    /** The requests of one route with one outcome, also if they are no failure. */
    @JsonProperty("route")
    ROUTE,
    /** The slow requests of a route, or the slow runs of an operation. */
    @JsonProperty("slow")
    SLOW,
    /** Requests that met a rate limit or a time limit, on any route. */
    @JsonProperty("limited")
    LIMITED,
    /** The log has earlier lines, which were not read. */
    @JsonProperty("cut")
    CUT
  }

  public LogEvent(
      Instant at,
      String text,
      String context,
      LogLevel level,
      Instant since,
      long count,
      boolean surged,
      Optional<Answers> answers) {
    this(
        at,
        text,
        context,
        level,
        since,
        count,
        surged,
        answers,
        Role.SUMMARY,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Snapshots of format 1 have only a time and a line. */
  public LogEvent {
    context = Objects.requireNonNullElse(context, "");
    level = Objects.requireNonNullElse(level, LogLevel.NONE);
    since = Objects.requireNonNullElse(since, at);
    role = Objects.requireNonNullElse(role, Role.SUMMARY);
  }

  /**
   * The status that a route has answered with, and how often it has succeeded around that.
   *
   * @param route method and path; empty for all requests that succeeded
   * @param recovered when the outage ended that these failures were part of, if it has. The last
   *     one or two may have come later
   */
  public record Answers(
      String route,
      int status,
      long servedBefore,
      long servedMeanwhile,
      long servedAfter,
      Optional<Instant> recovered) {
    public Answers(
        String route, int status, long servedBefore, long servedMeanwhile, long servedAfter) {
      this(route, status, servedBefore, servedMeanwhile, servedAfter, Optional.empty());
    }

    /** Many more requests have succeeded since the last failure than did between two of them. */
    public boolean succeedAgain(long failures) {
      return servedAfter >= Outages.TELLING + 4 * servedMeanwhile / failures;
    }
  }

  /** It says only that the log had begun by then. */
  static LogEvent mark(Instant at) {
    return once(at, "", LogLevel.INFO);
  }

  /** Lines of an access log, of which this one came last. */
  static LogEvent ofRequests(
      String line, Occurrences times, Instant since, boolean surged, Answers answers) {
    String text = LogDigest.shown(line);
    long count = times.since(since);
    return new LogEvent(
        times.last(), text, "", LogLevel.INFO, since, count, surged, Optional.of(answers));
  }

  static LogEvent once(Instant at, String text, LogLevel level) {
    return new LogEvent(at, text, "", level, at, 1, false, Optional.empty());
  }

  LogEvent as(Role other) {
    return with(other, slowness, load, ownTimes);
  }

  LogEvent with(Slowness measured) {
    return with(Role.SLOW, Optional.of(measured), load, ownTimes);
  }

  LogEvent with(RequestLoad measured) {
    return with(Role.LIMITED, slowness, Optional.of(measured), ownTimes);
  }

  LogEvent with(OwnTimes named) {
    return with(role, slowness, load, named.periods());
  }

  private LogEvent with(
      Role role,
      Optional<Slowness> slowness,
      Optional<RequestLoad> load,
      Optional<String> ownTimes) {
    return new LogEvent(
        at, text, context, level, since, count, surged, answers, role, slowness, load, ownTimes);
  }

  /** Says that the lines before this time were not read. */
  public static LogEvent cut(Instant at) {
    return mark(at).as(Role.CUT);
  }

  public String whole() {
    return context.isEmpty() ? text : text + " " + context;
  }

  /** It has not paused for much longer than it usually does. */
  public boolean goesOn(Instant now) {
    long usualPause = Duration.between(since, at).toSeconds() / Math.max(1, count - 1);
    return Duration.between(at, now).toSeconds() <= Math.clamp(4 * usualPause, 60, 600);
  }

  /** The average time between two of its lines. */
  public Duration pause() {
    return Duration.between(since, at).dividedBy(Math.max(1, count - 1));
  }

  /** Whether its next line was not yet overdue at this time. A few lines show no pace. */
  public boolean keepsItsPace(Instant time) {
    return !at.plus(pause().multipliedBy(4)).plusSeconds(count < 3 ? 60 : 5).isBefore(time);
  }
}
