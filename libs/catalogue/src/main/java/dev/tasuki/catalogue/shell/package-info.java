/**
 * The one reader of shell text. It runs and expands nothing. Start at {@link
 * dev.tasuki.catalogue.shell.ShellReader} for the commands of a step's script, and at {@link
 * dev.tasuki.catalogue.shell.ShellText} for the quoting and the words of a typed or imported line.
 */
@NullMarked
package dev.tasuki.catalogue.shell;

import org.jspecify.annotations.NullMarked;
