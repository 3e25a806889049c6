/**
 * How a run looks in Slack. The worker posts it for a channel, and the starter shows it to one
 * reader. Enter by {@link dev.tasuki.slack.run.RunMessage}.
 */
@NullMarked
package dev.tasuki.slack.run;

import org.jspecify.annotations.NullMarked;
