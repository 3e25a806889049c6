/**
 * What users can type, click and fill in in Slack. Enter by {@link
 * dev.tasuki.starter.slack.dialog.Dialogs}, which has the tables. No Slack client comes in, and
 * what runs do stands behind {@link dev.tasuki.starter.slack.dialog.RunService}.
 */
@NullMarked
package dev.tasuki.starter.slack.dialog;

import org.jspecify.annotations.NullMarked;
