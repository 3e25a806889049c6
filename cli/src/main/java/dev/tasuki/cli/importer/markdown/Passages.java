package dev.tasuki.cli.importer.markdown;

import dev.tasuki.cli.importer.markdown.Part.Section;
import java.util.List;

/** Chooses the parts of a section that are shown together with a block. */
final class Passages {
  private static final int LEAD = 900;

  private Passages() {}

  static String text(List<? extends Part> parts) {
    return Forms.paragraphs(
        parts.stream()
            .map(part ->
                switch ((Part) part) {
                  case Part.Prose prose -> prose.text();
                  case Part.Code code -> Forms.fenced(String.join("\n", code.lines()));
                  case Section inner -> "- " + inner.title();
                  case Part.Hidden _ -> "";
                })
            .toList());
  }

  /**
   * Where the text begins that shares a form with a command. More would go to pages that ask
   * nothing, and its steps would be skipped together with the command.
   */
  static int beginningOfLead(List<Part.Prose> unread) {
    int beginning = unread.size();
    int length = 0;
    for (int at = unread.size() - 1; at >= 0; at--) {
      length += unread.get(at).text().length();
      if (length > LEAD && beginning < unread.size()) {
        return beginning;
      }
      beginning = unread.get(at).isBlock() ? beginning : at;
    }
    return 0;
  }

  /** The parts up to the text of the file that an editor is opened for; none if none is near. */
  static List<Part> content(List<Part> rest) {
    for (int at = 0;
        at < Math.min(rest.size(), Outline.CONTENT_WITHIN)
            && rest.get(at) instanceof Part.Prose prose;
        at++) {
      if (prose.isBlock()) {
        return rest.subList(0, at + 1);
      }
    }
    return List.of();
  }

  /**
   * The text after a block. It has the next command too, since it may say that this comes first.
   */
  static String following(List<Part> rest) {
    List<Part> text =
        rest.stream()
            .takeWhile(part -> part instanceof Part.Prose || part instanceof Part.Hidden)
            .toList();
    if (!text(text).isEmpty()
        && text.size() < rest.size()
        && rest.get(text.size()) instanceof Part.Code next) {
      String command = Forms.shortened(String.join("\n", next.lines()), Forms.EXCERPT / 2);
      return Forms.paragraphs(
          List.of(Forms.shortened(text(text), 2 * Forms.EXCERPT), Forms.fenced(command)));
    }
    return text(text);
  }
}
