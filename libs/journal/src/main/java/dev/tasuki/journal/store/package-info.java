/** Where a journal is kept. Enter by {@link dev.tasuki.journal.store.Journals}. */
@NullMarked
package dev.tasuki.journal.store;

import org.jspecify.annotations.NullMarked;
