/**
 * Tests of the journal as a whole, on a folder. They begin with {@link
 * dev.tasuki.journal.trial.SampleJournal}.
 */
@NullMarked
package dev.tasuki.journal.trial;

import org.jspecify.annotations.NullMarked;
