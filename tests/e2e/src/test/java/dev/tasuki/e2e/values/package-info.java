/**
 * Checks that a value reaches a target as it was given, or is refused. Start with {@link
 * dev.tasuki.e2e.values.ValuesCrossIT}.
 */
package dev.tasuki.e2e.values;
