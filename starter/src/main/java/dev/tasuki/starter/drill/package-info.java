/**
 * Runs drills: a workflow for each marked target keeps the timeline, and the starter does each
 * inject through the same services as users do.
 *
 * <p>Enter by {@link dev.tasuki.starter.drill.Drills}. Nothing here changes a target: faults are
 * runs, with the gates, the undo and the worker's checks of any other.
 */
@NullMarked
package dev.tasuki.starter.drill;

import org.jspecify.annotations.NullMarked;
