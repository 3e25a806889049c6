/**
 * Questions to people before a change, their decisions, and what an approval covers. Enter by
 * {@link dev.tasuki.interpreter.gates.Gatekeeper}. Nothing here begins a step.
 */
@NullMarked
package dev.tasuki.interpreter.gates;

import org.jspecify.annotations.NullMarked;
