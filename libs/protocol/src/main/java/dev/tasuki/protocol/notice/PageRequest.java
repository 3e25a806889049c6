package dev.tasuki.protocol.notice;

import dev.tasuki.attempt.RunReference;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * Asks to page groups.
 *
 * @param key names this one page; sent again it is the same one; at most 255 characters
 * @param groups with {@code @}
 * @param summary one line for the person who is woken; at most 1,000 characters
 */
public record PageRequest(
    RunReference run, String key, List<String> groups, String summary, @Beside Text summaryText) {
  public PageRequest {
    groups = List.copyOf(groups);
    summaryText = Text.beside(summary, summaryText);
  }

  public PageRequest(RunReference run, String key, List<String> groups, Text summary) {
    this(run, key, groups, summary.english(), summary);
  }
}
