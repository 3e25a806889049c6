/**
 * The hands of the {@code incident.*} actions, by which a run opens, reads and commands an
 * incident.
 *
 * <p>They reach it through {@link dev.tasuki.attempt.IncidentAccess}. What a run may say is decided
 * by the incident and not here.
 */
@NullMarked
package dev.tasuki.incidenthand;

import org.jspecify.annotations.NullMarked;
