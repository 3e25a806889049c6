/**
 * Turns a line for kubectl or the AWS CLI into typed actions. Enter at {@link
 * dev.tasuki.runbook.draft.command.SingleCommand}. What is not understood in full is never an
 * action.
 */
@NullMarked
package dev.tasuki.runbook.draft.command;

import org.jspecify.annotations.NullMarked;
