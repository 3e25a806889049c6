package dev.tasuki.runs.view.loop;

import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;

/**
 * One item in a page of a loop's items.
 *
 * @param detail its failure or its output; while it waits for an approval, its own values
 */
public record LoopItem(
    String path, String name, ItemState state, String detail, @Beside Text detailText) {
  public LoopItem {
    detailText = Text.beside(detail, detailText);
  }
}
