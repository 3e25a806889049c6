package dev.tasuki.activities.handler;

import dev.tasuki.catalogue.Timing;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The context available to a handler while it acts, previews or probes. */
public interface Attempt {
  /** The key of the progress under which a handler notes its {@link #advice}. */
  String ADVICE = "advice";

  ActionCall call();

  /** Which attempt of a read this is, from 1. Temporal repeats reads, always with the same call. */
  default int readAttempt() {
    return 1;
  }

  /** How long until this attempt is given up. */
  default Duration timeLeft() {
    return Timing.ofRead().attempt();
  }

  /** The requester and approvers, verified by signature. There are none outside a run. */
  default Proven proven() {
    return new Proven(false, "");
  }

  /** Whether the results of other steps wait until this attempt has ended. */
  default boolean sharesActivity() {
    return false;
  }

  /**
   * Makes sure that nobody has paused it, and that this attempt is still the current one, by a
   * synchronous heartbeat; call it directly before each change request.
   *
   * @throws dev.tasuki.values.error.RunbookException with {@code FENCED} or {@code CANCELLED} when
   *     it is not; then nothing may be sent
   * @throws SwitchedOff when a person has paused it, or forbids changes there; likewise
   */
  void fence();

  /**
   * Notes progress for users, the next attempt and the probe: it goes with the next heartbeat.
   *
   * @param progress small JSON values; {@code line} is shown to users
   */
  void progress(Map<String, Object> progress);

  /** The same, with a line for users in any language. */
  default void progress(Map<String, Object> progress, Text line) {
    progress(LiveLine.addTo(progress, line));
  }

  /** What this attempt noted last; until it has, what a lost one did. Empty if neither has. */
  Map<String, Object> lastProgress();

  /**
   * What this attempt or a lost one has noted for users to do because of the change. The run's last
   * message repeats it, unless the change is undone.
   */
  default List<Text> advice() {
    return lastProgress().get(ADVICE) instanceof List<?> lines
        ? lines.stream().map(line -> Json.convert(line, Text.class)).toList()
        : List.of();
  }

  /** Notes that a change is about to be sent, for a handler that leaves no mark on its target. */
  default void sending() {
    Map<String, Object> noted = new TreeMap<>(lastProgress());
    noted.put("sending", call().token());
    progress(noted);
  }

  /** Whether a lost attempt was {@link #sending}: what is found done then counts as its change. */
  default boolean sentBefore() {
    return call().hint().filter(hint -> call().token().equals(hint.get("sending"))).isPresent();
  }

  /**
   * Waits a little between two polls at the target, while heartbeats go on.
   *
   * @throws dev.tasuki.values.error.RunbookException with {@code CANCELLED} when the step is
   *     cancelled meanwhile
   */
  void pause(Duration duration);
}
