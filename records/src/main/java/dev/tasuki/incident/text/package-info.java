/**
 * An incident in words: its one text, and the summary for whoever joins late.
 *
 * <p>Enter by {@link dev.tasuki.incident.text.IncidentText}. Everything comes from the incident's
 * view; nothing here asks a system or a model.
 */
@NullMarked
package dev.tasuki.incident.text;

import org.jspecify.annotations.NullMarked;
