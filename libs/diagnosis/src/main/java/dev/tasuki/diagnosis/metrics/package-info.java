/**
 * Series of measurements, the table that says where they come from, and the search for a rise or a
 * trend in one. Start with {@link dev.tasuki.diagnosis.metrics.Signal}.
 */
@NullMarked
package dev.tasuki.diagnosis.metrics;

import org.jspecify.annotations.NullMarked;
