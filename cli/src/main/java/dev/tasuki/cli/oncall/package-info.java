/** {@code tasuki on-call} and its subcommands. */
@NullMarked
package dev.tasuki.cli.oncall;

import org.jspecify.annotations.NullMarked;
