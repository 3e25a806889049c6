/** The parsers of the kinds of steps; start at {@link StepParser}. */
@NullMarked
package dev.tasuki.runbook.parse.step;

import org.jspecify.annotations.NullMarked;
