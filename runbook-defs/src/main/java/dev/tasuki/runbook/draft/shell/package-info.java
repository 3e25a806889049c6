/**
 * Finds in a document or a pasted text, with the reader of {@link
 * dev.tasuki.catalogue.shell.ShellText}, where a command begins and ends, what is only its output,
 * which variables it uses, and whether it needs a terminal. Enter at {@link
 * dev.tasuki.runbook.draft.shell.ShellStatement}.
 */
@NullMarked
package dev.tasuki.runbook.draft.shell;

import org.jspecify.annotations.NullMarked;
