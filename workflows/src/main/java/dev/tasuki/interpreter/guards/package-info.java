/**
 * What is read afresh before a step begins: its guards, and the premise of the run. Enter by {@link
 * dev.tasuki.interpreter.guards.Guards}. Nothing here asks people.
 */
@NullMarked
package dev.tasuki.interpreter.guards;

import org.jspecify.annotations.NullMarked;
