/**
 * Authorizes and forwards users' incident commands. Start at {@link
 * dev.tasuki.starter.incident.Incidents}. The incident workflow decides their effect.
 */
@NullMarked
package dev.tasuki.starter.incident;

import org.jspecify.annotations.NullMarked;
