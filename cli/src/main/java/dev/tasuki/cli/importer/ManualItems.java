package dev.tasuki.cli.importer;

import dev.tasuki.cli.importer.draft.ProseWords;
import java.util.ArrayList;
import java.util.List;
import org.commonmark.node.ListItem;
import org.commonmark.node.OrderedList;

/** Collects consecutive list items that have no command, and makes one manual task of them. */
final class ManualItems {
  private final CollectedSteps steps;
  private final SectionProse prose;
  private final List<String> items = new ArrayList<>();

  /** The state before the first of the items. */
  private Mark first = new Mark(1, 0, 0, "");

  /** Whether no sentence has been read since the last of the items. */
  private boolean afterItem;

  /** How many comments and items there were when an item began, and the label above it. */
  record Mark(int line, int comments, int items, String label) {}

  ManualItems(CollectedSteps steps, SectionProse prose) {
    this.steps = steps;
    this.prose = prose;
  }

  Mark mark(ListItem item) {
    return new Mark(MarkdownTree.line(item), steps.comments.size(), items.size(), prose.label);
  }

  /** Takes the text that was read since the mark, if the item is numbered or has a check box. */
  void take(ListItem item, Mark mark) {
    if (steps.comments.size() <= mark.comments()) {
      return;
    }
    List<String> own = steps.comments.subList(mark.comments(), steps.comments.size());
    String text = String.join("\n", own);
    if (item.getParent() instanceof OrderedList || text.matches("(?s)\\[[\\x20xX]].*")) {
      prose.label = "";
      first = mark.items() == 0 ? mark : first;
      afterItem = true;
      items.add(mark.items(), text);
      own.clear();
    }
  }

  void noteSentence() {
    afterItem = false;
  }

  /** An item directly before a block is its title, even if the block is not indented under it. */
  void endBeforeBlock() {
    List<String> last = afterItem && !items.isEmpty() ? List.of(items.removeLast()) : List.of();
    afterItem = false;
    if (!last.isEmpty() && items.isEmpty()) {
      prose.label = first.label();
    }
    end();
    steps.comments.addAll(last);
  }

  void end() {
    if (items.isEmpty()) {
      return;
    }
    boolean one = items.size() == 1;
    boolean gated =
        !ProseWords.CHECKLIST.in(prose.heading)
            && !items.stream().allMatch(ProseWords.ONLY_LOOKS::in);
    String text = one ? items.getFirst() : "- " + String.join("\n- ", items);
    items.clear();
    // What has been read since the first item belongs to the step after the task.
    List<String> comments = steps.comments;
    List<String> since =
        comments.subList(Math.min(first.comments(), comments.size()), comments.size());
    List<String> later = List.copyOf(since);
    since.clear();
    String title = one ? SectionProse.titleOf(text) : prose.heading;
    steps.task(text, first.line(), title, "", gated, first.label());
    comments.addAll(later);
  }
}
