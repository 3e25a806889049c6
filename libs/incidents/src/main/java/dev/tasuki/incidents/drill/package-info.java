/**
 * Drills as data: the scenario, how far one has come, and its score.
 *
 * <p>Enter by {@link dev.tasuki.incidents.drill.DrillScenario}. Nothing here knows Temporal or a
 * clock.
 */
@NullMarked
package dev.tasuki.incidents.drill;

import org.jspecify.annotations.NullMarked;
