/**
 * The hands for tickets in Jira and GitHub. Enter by a hand; {@link dev.tasuki.ticket.Tracker} is
 * what they need of a system.
 */
@NullMarked
package dev.tasuki.ticket;

import org.jspecify.annotations.NullMarked;
