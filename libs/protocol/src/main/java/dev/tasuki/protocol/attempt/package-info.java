/**
 * The call of an action that a run sends, and the answers that it gets. Start at {@link
 * dev.tasuki.protocol.attempt.ActionCall}.
 */
@NullMarked
package dev.tasuki.protocol.attempt;

import org.jspecify.annotations.NullMarked;
