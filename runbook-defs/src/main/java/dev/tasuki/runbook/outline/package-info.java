/**
 * The steps of a definition as a tree: their positions, which other steps each can see, and whether
 * those are certain to have run.
 *
 * <p>Start at {@link dev.tasuki.runbook.outline.Outline}. The checker and the interpreter share it
 * so that they agree. It does not deal with types, values or source positions.
 */
@NullMarked
package dev.tasuki.runbook.outline;

import org.jspecify.annotations.NullMarked;
