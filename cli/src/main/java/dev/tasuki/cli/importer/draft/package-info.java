/**
 * A runbook while it is drafted: its steps, parameters and open decisions, and how it is written.
 * Enter at {@link dev.tasuki.cli.importer.draft.Draft}. It knows no form that is imported.
 */
@NullMarked
package dev.tasuki.cli.importer.draft;

import org.jspecify.annotations.NullMarked;
