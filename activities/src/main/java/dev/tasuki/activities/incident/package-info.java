/**
 * The handlers of the {@code incident.*} actions, by which a run opens, reads and commands an
 * incident.
 *
 * <p>They reach it through {@link dev.tasuki.protocol.incident.IncidentAccess}. What a run may say
 * is decided by the incident and not here.
 */
@NullMarked
package dev.tasuki.activities.incident;

import org.jspecify.annotations.NullMarked;
