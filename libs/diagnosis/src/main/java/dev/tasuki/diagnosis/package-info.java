/**
 * Names the cause of a failure by rules, from a snapshot of a cluster. {@link Reads} says what a
 * snapshot needs, {@link Rules} lists the rules, and {@link Diagnoser} gives the answer.
 */
@NullMarked
package dev.tasuki.diagnosis;

import org.jspecify.annotations.NullMarked;
