/**
 * Authenticates and encrypts everything that passes through Temporal, transparently to workflows
 * and activities. Start with {@link dev.tasuki.workflows.history.HistoryProtection}.
 *
 * <p>A replay verifies the workflow's inputs again, so the checks may depend only on the history
 * and {@code keys.history}. Written values may contain timestamps and random data, since a replay
 * does not compare them.
 */
@NullMarked
package dev.tasuki.workflows.history;

import org.jspecify.annotations.NullMarked;
