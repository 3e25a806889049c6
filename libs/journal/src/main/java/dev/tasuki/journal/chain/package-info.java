/**
 * The stored form of the journal: written by {@link dev.tasuki.journal.chain.ChainedJournal},
 * searched by {@link dev.tasuki.journal.chain.JournalSearch}, checked by {@link
 * dev.tasuki.journal.chain.JournalVerification}.
 */
@NullMarked
package dev.tasuki.journal.chain;

import org.jspecify.annotations.NullMarked;
