/**
 * Turns commands that a responder has pasted into the steps of a one-off run. Enter at {@link
 * dev.tasuki.runbook.draft.pasted.PastedCommands}. Unlike an import, it leaves no decision open: a
 * command becomes an action, a script, or a refusal.
 */
@NullMarked
package dev.tasuki.runbook.draft.pasted;

import org.jspecify.annotations.NullMarked;
