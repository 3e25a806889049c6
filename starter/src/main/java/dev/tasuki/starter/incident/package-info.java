/**
 * What users do with incidents, and who may. Enter by {@link
 * dev.tasuki.starter.incident.Incidents}. What a command leads to is decided by the incident.
 */
@NullMarked
package dev.tasuki.starter.incident;

import org.jspecify.annotations.NullMarked;
