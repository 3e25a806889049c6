/**
 * How handlers are called: dispatch, fencing, heartbeats, and the one place where failures are
 * mapped.
 *
 * <p>A handler is a {@link dev.tasuki.activity.ReadingHandler}, or a {@link
 * dev.tasuki.activity.PreparingHandler} if it changes something. Calls enter by {@link
 * dev.tasuki.activities.dispatch.ActionActivity}. No client of any system comes in; those stand in
 * packages of their own.
 */
@NullMarked
package dev.tasuki.activities.dispatch;

import org.jspecify.annotations.NullMarked;
