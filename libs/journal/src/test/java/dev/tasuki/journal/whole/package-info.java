/**
 * Tests of the journal as a whole, on a folder. They begin with {@link
 * dev.tasuki.journal.whole.SampleJournal}.
 */
@NullMarked
package dev.tasuki.journal.whole;

import org.jspecify.annotations.NullMarked;
