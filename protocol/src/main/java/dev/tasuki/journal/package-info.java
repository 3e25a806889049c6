/**
 * What is written to the journal, which outlives Temporal. Enter by {@link
 * dev.tasuki.journal.Journal}.
 */
@NullMarked
package dev.tasuki.journal;

import org.jspecify.annotations.NullMarked;
