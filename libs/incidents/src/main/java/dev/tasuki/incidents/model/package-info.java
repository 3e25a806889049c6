/**
 * What an incident is: its rules, the commands to it, and the view that everybody is shown. Begin
 * with {@link dev.tasuki.incidents.model.IncidentView}. Nothing here decides anything or knows
 * Temporal.
 */
@NullMarked
package dev.tasuki.incidents.model;

import org.jspecify.annotations.NullMarked;
