/**
 * What an incident does with commands, updates of runs and the passing of time. Enter by {@link
 * dev.tasuki.workflows.incident.state.IncidentMachine}. Nothing here knows Temporal or a clock.
 */
@NullMarked
package dev.tasuki.workflows.incident.state;

import org.jspecify.annotations.NullMarked;
