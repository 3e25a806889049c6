package dev.tasuki.workflows.run.memo;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;

/**
 * What the lists of locks and of temporary measures show of a run that waits or is held.
 *
 * @param nowText what it waits for
 * @param locks the keys of the locks that it holds and shares with no other run
 */
public record RunLine(@WithEnglish("now") Text nowText, List<String> locks) {
  private static final int CHARACTERS = 300;

  public RunLine {
    locks = List.copyOf(locks);
  }

  /** The text as it fits into a row of a list. */
  public static Text shortened(Text text) {
    return text.oneLine().cut(CHARACTERS);
  }
}
