/**
 * What is read afresh before a step begins: its guards, and the premise of the run. Enter by {@link
 * dev.tasuki.workflows.interpreter.guards.Guards}. Nothing here asks users.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.guards;

import org.jspecify.annotations.NullMarked;
