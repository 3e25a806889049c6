package dev.tasuki.runs.view.loop;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;

/**
 * One item in a page of a loop's items.
 *
 * @param detailText its failure or its output; while it waits for an approval, its own values
 */
public record LoopItem(
    String path, String name, ItemState state, @WithEnglish("detail") Text detailText) {}
