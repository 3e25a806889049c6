/**
 * Handles approval requests, their decisions, and what an approval covers. It starts no steps.
 * Start with {@link dev.tasuki.workflows.interpreter.gates.Gatekeeper}.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.gates;

import org.jspecify.annotations.NullMarked;
