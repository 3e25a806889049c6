package dev.tasuki.activities.script.shell;

import java.time.Duration;

/** A way to run {@code sh} on one host or in one container, as one identity. */
public interface RemoteShell extends AutoCloseable {
  /** The most that an implementation keeps of each stream. It discards what follows. */
  int MOST_BYTES = 1024 * 1024;

  /**
   * Runs {@code sh} without arguments or a terminal, writes the program to its standard input, and
   * waits until it exits. The program exits by itself, so the input need not be closed. An
   * implementation never repeats a request, and connects again at the next call if it must.
   *
   * @param program may contain secrets, so it belongs in no log or message
   * @param beforeSending runs once the connection is ready, directly before the first byte of the
   *     program is written. If it throws, nothing is written, and the exception is passed on
   * @throws dev.tasuki.values.error.RunbookException with {@code OUTCOME_UNKNOWN} if the connection
   *     ends or the time runs out after a byte may have been written. Any other code means that
   *     nothing was written: {@code TARGET_UNSENT} if the place cannot be reached now, and {@code
   *     TARGET_NOT_FOUND} only if it is gone for good, such as a deleted pod
   */
  ShellResult run(byte[] program, Duration timeout, Runnable beforeSending);

  /** Ends the connection, if one is kept between calls. */
  @Override
  default void close() {}
}
