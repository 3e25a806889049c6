/**
 * What a worker reports of each run to the team's logs, metrics and traces. Start with {@link
 * EndedRuns}.
 */
@NullMarked
package dev.tasuki.worker.telemetry;

import org.jspecify.annotations.NullMarked;
