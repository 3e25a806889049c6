/**
 * Statuses of pods, Jobs and nodes as a real cluster wrote them, for every fake, scenario and test.
 * {@code tools/nodes/record-statuses} records them anew; start at {@link
 * dev.tasuki.sandbox.recorded.RecordedStatus}.
 */
@NullMarked
package dev.tasuki.sandbox.recorded;

import org.jspecify.annotations.NullMarked;
