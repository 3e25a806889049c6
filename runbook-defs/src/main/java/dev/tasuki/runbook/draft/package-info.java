/**
 * A runbook while it is drafted: its steps, parameters and open decisions, and how it is written.
 * Enter at {@link dev.tasuki.runbook.draft.Draft}. It knows no form that is imported.
 */
@NullMarked
package dev.tasuki.runbook.draft;

import org.jspecify.annotations.NullMarked;
