/**
 * The commands that users give to a starter, and which front end offers each. Start at {@link
 * UserCommand}.
 */
@NullMarked
package dev.tasuki.protocol.command;

import org.jspecify.annotations.NullMarked;
