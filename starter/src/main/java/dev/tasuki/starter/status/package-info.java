/**
 * Freezes, breakers, locks, schedules and received alerts, as the console and Slack read and change
 * them. Start at {@link StatusService}.
 */
@NullMarked
package dev.tasuki.starter.status;

import org.jspecify.annotations.NullMarked;
