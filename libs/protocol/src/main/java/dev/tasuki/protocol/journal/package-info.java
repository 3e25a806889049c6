/**
 * What is written to the journal, which outlives Temporal. Enter by {@link
 * dev.tasuki.protocol.journal.Journal}.
 */
@NullMarked
package dev.tasuki.protocol.journal;

import org.jspecify.annotations.NullMarked;
