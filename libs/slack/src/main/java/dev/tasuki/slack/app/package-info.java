/**
 * The Slack app of an installation, as Slack has to know it: what it may do, and where Slack posts.
 *
 * <p>Enter by {@link dev.tasuki.slack.app.SlackApp}. No Slack client comes in.
 */
@NullMarked
package dev.tasuki.slack.app;

import org.jspecify.annotations.NullMarked;
