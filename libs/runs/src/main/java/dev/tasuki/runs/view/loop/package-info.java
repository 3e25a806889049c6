/**
 * What users see of a loop: its counts, its groups of equal items, and what a folded view leaves
 * out. Start with {@link dev.tasuki.runs.view.loop.LoopView}, which {@code LoopCard} puts into
 * words.
 */
@NullMarked
package dev.tasuki.runs.view.loop;

import org.jspecify.annotations.NullMarked;
