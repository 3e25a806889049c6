package dev.tasuki.runs.view.loop;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a folded view shows of long loops, besides their counts.
 *
 * @param item the name or the path of an item, or the path of a step in it, to show in place of the
 *     usual samples; may be empty
 * @param state lists only the items in this state
 * @param page of the list of items, from 1; 0 for no list
 */
public record ItemSelection(String item, Optional<ItemState> state, int page) {
  public static final int ITEMS_OF_A_PAGE = 100;
  public static final ItemSelection SAMPLES = of("");

  public static ItemSelection of(String item) {
    return new ItemSelection(item, Optional.empty(), 0);
  }

  /**
   * Reads the parameters of a request.
   *
   * @throws RunbookException {@code USAGE_WRONG}
   */
  public static ItemSelection read(String item, String state, int page) {
    if (!state.isEmpty() && ItemState.ofWord(state).isEmpty()) {
      String known = String.join(", ", Stream.of(ItemState.values()).map(ItemState::word).toList());
      throw new RunbookException(
          RunbookError.USAGE_WRONG,
          Text.of("items.unknown-state", TerminalText.line(state, 40), known));
    }
    return new ItemSelection(
        item, ItemState.ofWord(state), Math.max(state.isEmpty() ? 0 : 1, page));
  }
}
