/** The commands that several front ends share. Start at {@link UserCommand}. */
@NullMarked
package dev.tasuki.protocol.command;

import org.jspecify.annotations.NullMarked;
