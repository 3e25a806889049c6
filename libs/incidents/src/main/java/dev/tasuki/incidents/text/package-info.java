/**
 * An incident in words: its one text, and the summary for whoever joins late.
 *
 * <p>Enter by {@link dev.tasuki.incidents.text.IncidentText}. Everything comes from the incident's
 * view; nothing here asks a system or a model.
 */
@NullMarked
package dev.tasuki.incidents.text;

import org.jspecify.annotations.NullMarked;
