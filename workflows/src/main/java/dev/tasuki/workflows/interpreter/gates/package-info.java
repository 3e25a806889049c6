/**
 * Approval requests to users before a change, their decisions, and what an approval covers. Enter
 * by {@link dev.tasuki.workflows.interpreter.gates.Gatekeeper}. Nothing here begins a step.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.gates;

import org.jspecify.annotations.NullMarked;
