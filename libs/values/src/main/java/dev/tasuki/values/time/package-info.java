/**
 * Waiting on a machine that may be busy: a deadline that allows for load, and lines of progress.
 */
@NullMarked
package dev.tasuki.values.time;

import org.jspecify.annotations.NullMarked;
