/** Lays out freezes, breakers, schedules and received alerts as lines for Slack. */
@NullMarked
package dev.tasuki.starter.slack.status;

import org.jspecify.annotations.NullMarked;
