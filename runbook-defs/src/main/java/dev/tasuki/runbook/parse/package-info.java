/**
 * Parses YAML nodes into runbook, block and guard definitions. It checks keys, value types and
 * names, and records source positions.
 *
 * <p>Start at {@link dev.tasuki.runbook.parse.FileParser}. Action inputs and expressions are
 * checked in {@code dev.tasuki.runbook.check}.
 */
@NullMarked
package dev.tasuki.runbook.parse;

import org.jspecify.annotations.NullMarked;
