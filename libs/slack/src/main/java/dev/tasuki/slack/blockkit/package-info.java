/**
 * Slack's Block Kit as records, within its limits, and text that is safe to show there. Enter by
 * {@link dev.tasuki.slack.blockkit.Block}. No Slack client comes in.
 */
@NullMarked
package dev.tasuki.slack.blockkit;

import org.jspecify.annotations.NullMarked;
