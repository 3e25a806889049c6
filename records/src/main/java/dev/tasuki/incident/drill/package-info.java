/**
 * Drills as data: the scenario, how far one has come, and its score.
 *
 * <p>Enter by {@link dev.tasuki.incident.drill.DrillScenario}. Nothing here knows Temporal or a
 * clock.
 */
@NullMarked
package dev.tasuki.incident.drill;

import org.jspecify.annotations.NullMarked;
