/**
 * How requests of Slack come in, by HTTP or Socket Mode, who sent them, and how they are answered
 * in time.
 *
 * <p>Enter by {@link dev.tasuki.starter.slack.SlackEndpoint}: nothing of an HTTP request is read
 * before its signature is verified on the raw bytes.
 */
@NullMarked
package dev.tasuki.starter.slack;

import org.jspecify.annotations.NullMarked;
