/**
 * Finds in a document, with the reader of {@link dev.tasuki.catalogue.shell.ShellText}, where a
 * command begins and ends, what is only its output, which variables it uses, and whether it needs a
 * terminal. Enter at {@link dev.tasuki.cli.importer.shell.ShellStatement}.
 */
@NullMarked
package dev.tasuki.cli.importer.shell;

import org.jspecify.annotations.NullMarked;
