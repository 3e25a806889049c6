/**
 * Starts at a later time. {@link dev.tasuki.starter.delayed.DelayedStarts} takes, lists and cancels
 * them, and {@link dev.tasuki.starter.delayed.DueStarts} starts the run when its time has come.
 */
@NullMarked
package dev.tasuki.starter.delayed;

import org.jspecify.annotations.NullMarked;
