package dev.tasuki.protocol.notice;

import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;

/**
 * Asks to page groups.
 *
 * @param key names this one page; sent again it is the same one; at most 255 characters
 * @param groups with {@code @}
 * @param summaryText one line for the person who is woken; at most 1,000 characters
 */
public record PageRequest(
    RunReference run, String key, List<String> groups, @WithEnglish("summary") Text summaryText) {
  public PageRequest {
    groups = List.copyOf(groups);
  }
}
