/**
 * What the interpreter and the handlers say to each other: calls, answers, previews and probes, as
 * they stand in the history.
 *
 * <p>Enter by {@link dev.tasuki.protocol.activity.ActionCall}. Both sides know this package and not
 * each other.
 */
@NullMarked
package dev.tasuki.protocol.activity;

import org.jspecify.annotations.NullMarked;
