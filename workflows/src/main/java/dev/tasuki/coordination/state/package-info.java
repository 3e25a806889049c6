/**
 * What an incident does with commands, news of runs and the passing of time. Enter by {@link
 * dev.tasuki.coordination.state.IncidentMachine}. Nothing here knows Temporal or a clock.
 */
@NullMarked
package dev.tasuki.coordination.state;

import org.jspecify.annotations.NullMarked;
