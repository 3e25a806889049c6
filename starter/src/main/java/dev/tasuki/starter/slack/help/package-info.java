/** What each Slack command does, for its help and for the manual. */
@NullMarked
package dev.tasuki.starter.slack.help;

import org.jspecify.annotations.NullMarked;
