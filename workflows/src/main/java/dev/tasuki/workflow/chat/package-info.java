/**
 * What Slack needs of workers beside a run: {@link dev.tasuki.workflow.chat.LastNewsWorkflow} and
 * {@link dev.tasuki.workflow.chat.ChoicesWorkflow}.
 */
@NullMarked
package dev.tasuki.workflow.chat;

import org.jspecify.annotations.NullMarked;
