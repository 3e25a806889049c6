package dev.tasuki.runs.view.parts;

import java.util.List;

/**
 * What the retry of a held step will do.
 *
 * @param kind {@code nothing}, {@code attach}, {@code probe}, {@code same-token} or {@code changes}
 * @param repeats the paths of the changes that may have acted, and that it sends again
 */
public record RetryPreview(String kind, List<String> repeats) {
  public RetryPreview {
    repeats = List.copyOf(repeats);
  }

  public boolean onlyReconnects() {
    return kind.equals("attach");
  }
}
