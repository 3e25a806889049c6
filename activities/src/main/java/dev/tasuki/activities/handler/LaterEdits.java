package dev.tasuki.activities.handler;

import dev.tasuki.catalogue.kubernetes.PatchObject;
import dev.tasuki.protocol.approval.FactChange;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.SortedMap;

/** Stops the undo of a timed change if it would overwrite what somebody has set since. */
public final class LaterEdits {
  private static final int LONGEST = 160;
  private static final int MOST = 5;

  private LaterEdits() {}

  static void checkFacts(SortedMap<String, Object> left, SortedMap<String, Object> now) {
    refuse(FactChange.between(left, now).stream().map(it -> inWords(it, left, now)).toList());
  }

  /** The fields of a patch are lines for users already. */
  private static Text inWords(
      FactChange change, SortedMap<String, Object> left, SortedMap<String, Object> now) {
    if (change.fact().equals(PatchObject.FIELDS)
        && left.get(change.fact()) instanceof List<?> before
        && now.get(change.fact()) instanceof List<?> lines) {
      List<String> edited =
          lines.stream()
              .filter(line -> !before.contains(line))
              .map(line -> ShortText.of(line.toString(), LONGEST))
              .toList();
      return Text.of("timed.would-change", ShortList.inWords(edited, MOST));
    }
    return edit(change.fact(), change.before(), change.after());
  }

  public static Text edit(String name, String left, String now) {
    return Text.of("timed.edit", name, ShortText.of(left, LONGEST), ShortText.of(now, LONGEST));
  }

  /** Throws {@code CHANGED_MEANWHILE} if there are any edits. */
  public static void refuse(List<Text> edits) {
    if (!edits.isEmpty()) {
      throw new RunbookException(
          RunbookError.CHANGED_MEANWHILE,
          Text.of("timed.would-overwrite", Text.join("; ", ShortList.ofTexts(edits, MOST))));
    }
  }
}
