package dev.tasuki.activities.script;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Where a script runs, under one identity. A place is opened for one activity, and connects when it
 * is first used. Each method may be called by another worker than the one before, and may be called
 * again if its answer was lost.
 *
 * <p>The run records a {@link #reserve reservation} before it {@link #start starts} the script, and
 * the result before it {@link #cleanUp cleans up}. A reservation that is missing in between is
 * therefore lost, and never proves that the script did not begin.
 *
 * <p>A place that cannot be reached throws a transient error. It does not report a lost script.
 */
public interface ScriptPlace extends AutoCloseable {
  /** What an approval is bound to. This runs and creates nothing. */
  PlaceDescription describe();

  /** Names a tool that the script needs and the place lacks, if that is known without a login. */
  default Optional<Text> missingTool(String interpreter) {
    return Optional.empty();
  }

  /**
   * Reads the digests of files that a script calls, in their order, and runs nothing else. A path
   * may be a pattern or a folder.
   *
   * @param reservation of the script that is about to start. Without one, a place that exists only
   *     for its script gives {@link BoundPart#UNREAD}
   * @throws RunbookException {@code FILE_UNPINNED} if the script's identity cannot read one
   */
  List<String> digests(List<String> paths, Optional<Reservation> reservation);

  /**
   * Prepares the place for one execution, and runs nothing of the script. A second call with the
   * same name finds what the first has prepared.
   *
   * @param name at most 52 lower-case letters, digits and hyphens
   * @param timeLimit how long the script may run
   */
  Reservation reserve(String name, Duration timeLimit);

  /**
   * Starts the script detached, and returns without waiting for it. It starts nothing if the
   * reservation is used, revoked or missing; {@link #observe} then tells which.
   *
   * @param fence to be called directly before the request that starts the script
   */
  void start(Reservation reservation, ScriptLaunch script, Runnable fence);

  /**
   * Returns the script's state, and its output from the given offsets on. An unused reservation is
   * revoked atomically, so that a delayed start can no longer use it.
   *
   * @param wait how long the place may wait for the script to end; it may return earlier
   */
  ScriptObservation observe(
      Reservation reservation, long stdoutOffset, long stderrOffset, Duration wait);

  /**
   * Passes on a file of an ended script piece by piece. The pieces are known to be the file only
   * once the call returns.
   *
   * @throws RunbookException {@code TARGET_INVALID} if it is missing, unreadable or too large, or
   *     the place carries no files
   */
  default void fetch(Reservation reservation, ReturnedFile file, Consumer<byte[]> pieces) {
    throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("shell.carries-no-files"));
  }

  /**
   * Ends the script's whole process group, or revokes an unused reservation. The output, and the
   * result of a script that had already ended, remain for {@link #observe}.
   *
   * @return whether it is confirmed that nothing of the script runs any more
   */
  boolean stop(Reservation reservation);

  /**
   * Returns the reservations whose names begin with the prefix and that are not cleaned up, for a
   * run that was reset and has forgotten them. They need not be usable for {@link #start}.
   */
  List<Reservation> find(String prefix);

  /** Removes all that belongs to the reservation. It is no error if that is already gone. */
  void cleanUp(Reservation reservation);

  /**
   * Removes what keeps running for a reservation whose answer never reached the run. No script was
   * sent to it, so most places have nothing of that kind.
   */
  default void abandon(String name) {}

  /** Closes the connection. The script keeps running. */
  @Override
  void close();
}
