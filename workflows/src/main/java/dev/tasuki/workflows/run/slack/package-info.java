/**
 * What Slack needs of workers beside a run: {@link
 * dev.tasuki.workflows.run.slack.FinalUpdateWorkflow} and {@link
 * dev.tasuki.workflows.run.slack.ChoicesWorkflow}.
 */
@NullMarked
package dev.tasuki.workflows.run.slack;

import org.jspecify.annotations.NullMarked;
