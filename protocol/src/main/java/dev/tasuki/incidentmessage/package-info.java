/**
 * What Slack shows of an incident: its card and its notices, for worker and starter alike.
 *
 * <p>Enter by {@link dev.tasuki.incidentmessage.IncidentMessages}. Nothing is sent from here.
 */
@NullMarked
package dev.tasuki.incidentmessage;

import org.jspecify.annotations.NullMarked;
