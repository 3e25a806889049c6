/**
 * The Slack app of an installation, as Slack has to know it: what it may do, and where Slack posts.
 *
 * <p>Enter by {@link dev.tasuki.slackapp.SlackApp}. No Slack client comes in.
 */
@NullMarked
package dev.tasuki.slackapp;

import org.jspecify.annotations.NullMarked;
