/**
 * How Temporal is reached: the section {@code temporal}, and the variables and profiles of the
 * {@code temporal} command. Start at {@link dev.tasuki.configuration.temporal.TemporalReader}.
 */
@NullMarked
package dev.tasuki.configuration.temporal;

import org.jspecify.annotations.NullMarked;
