/**
 * The evidence of one run in one file. Enter by {@link dev.tasuki.journal.bundle.EvidenceBundle}.
 */
@NullMarked
package dev.tasuki.journal.bundle;

import org.jspecify.annotations.NullMarked;
