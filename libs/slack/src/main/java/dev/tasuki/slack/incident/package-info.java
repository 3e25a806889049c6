/**
 * What Slack shows of an incident: its card and its notices, for worker and starter alike.
 *
 * <p>Enter by {@link dev.tasuki.slack.incident.IncidentMessages}. Nothing is sent from here.
 */
@NullMarked
package dev.tasuki.slack.incident;

import org.jspecify.annotations.NullMarked;
