/**
 * Calls action handlers, with fencing, heartbeats and the mapping of failures. Start with {@link
 * dev.tasuki.activities.dispatch.ActionActivity}. Clients of other systems have their own packages.
 *
 * <p>A handler is a {@link dev.tasuki.activities.handler.ReadingHandler}, or a {@link
 * dev.tasuki.activities.handler.PreparingHandler} if it changes something.
 */
@NullMarked
package dev.tasuki.activities.dispatch;

import org.jspecify.annotations.NullMarked;
