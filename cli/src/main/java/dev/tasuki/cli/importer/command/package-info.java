/**
 * Turns a line for kubectl or the AWS CLI into typed actions. Enter at {@link
 * dev.tasuki.cli.importer.command.SingleCommand}. What is not understood in full is never an
 * action.
 */
@NullMarked
package dev.tasuki.cli.importer.command;

import org.jspecify.annotations.NullMarked;
