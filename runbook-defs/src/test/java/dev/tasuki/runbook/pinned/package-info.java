/** What a run keeps of the catalogue. */
@NullMarked
package dev.tasuki.runbook.pinned;

import org.jspecify.annotations.NullMarked;
