package dev.tasuki.protocol.notice;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;

/**
 * What became of the page of each group.
 *
 * @param groups that were paged
 * @param without groups that no pager is configured for
 * @param failed groups whose pager did not take the page
 */
public record Paged(List<String> groups, List<String> without, List<Failed> failed) {
  /** A group that was not paged, and the cause. */
  public record Failed(String group, @WithEnglish("why") Text whyText) {

    public Text sentence() {
      return Text.of("notice.failed", group, whyText);
    }
  }

  public Paged {
    groups = List.copyOf(groups);
    without = List.copyOf(without);
    failed = List.copyOf(failed);
  }

  /** Where no pager has failed. */
  public Paged(List<String> groups, List<String> without) {
    this(groups, without, List.of());
  }

  /** Whether every group was paged. */
  public boolean complete() {
    return without.isEmpty() && failed.isEmpty();
  }
}
