/**
 * Proves, and encrypts, everything that goes through Temporal; no workflow and no activity has to
 * know of it. Begin with {@link dev.tasuki.workflows.history.HistoryProtection}.
 *
 * <p>A replay checks again what a workflow has read. So those checks depend on the history and on
 * {@code keys.history} alone. The time and chance in what is written are not compared by a replay.
 */
@NullMarked
package dev.tasuki.workflows.history;

import org.jspecify.annotations.NullMarked;
