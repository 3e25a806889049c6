/**
 * Turns lines for a shell into steps: kubectl and the AWS CLI into actions, the rest into scripts
 * or tasks. Enter at {@link dev.tasuki.cli.importer.command.ShellSession}. What is not understood
 * in full is never an action.
 */
@NullMarked
package dev.tasuki.cli.importer.command;

import org.jspecify.annotations.NullMarked;
