/**
 * The handlers for tickets in Jira and GitHub. Enter by a handler; {@link
 * dev.tasuki.activities.systems.ticket.Tracker} is what they need of a system.
 */
@NullMarked
package dev.tasuki.activities.systems.ticket;

import org.jspecify.annotations.NullMarked;
