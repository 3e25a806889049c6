/**
 * How a run looks in Slack. The worker posts it for a channel, and the starter shows it to one
 * reader. Enter by {@link dev.tasuki.runmessage.RunMessage}.
 */
@NullMarked
package dev.tasuki.runmessage;

import org.jspecify.annotations.NullMarked;
