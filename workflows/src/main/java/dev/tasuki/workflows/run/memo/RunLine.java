package dev.tasuki.workflows.run.memo;

import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * What the lists of locks and of temporary measures show of a run that waits or is held.
 *
 * @param now what it waits for
 * @param locks the keys of the locks that it holds and shares with no other run
 */
public record RunLine(String now, @Beside Text nowText, List<String> locks) {
  private static final int CHARACTERS = 300;

  public RunLine {
    nowText = Text.beside(now, nowText);
    locks = List.copyOf(locks);
  }

  public static RunLine of(Text now, List<String> locks) {
    return new RunLine(now.english(), now, locks);
  }

  /** The text as it fits into a row of a list. */
  public static Text shortened(Text text) {
    return text.oneLine().cut(CHARACTERS);
  }
}
