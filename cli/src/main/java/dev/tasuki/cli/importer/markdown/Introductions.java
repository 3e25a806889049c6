package dev.tasuki.cli.importer.markdown;

import dev.tasuki.cli.importer.markdown.Part.Section;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the list items and the sentences that a line of a section stands under. Any of them may
 * state a condition, so all that the layout shows are kept.
 */
final class Introductions {
  private static final Pattern MARKER =
      Pattern.compile("[\\h>]*+(?:[-*+]\\h|・|(\\p{Nd}{1,4})(?:[.)]\\h|[．）]))");
  private static final int PARAGRAPH = -2;
  private static final int BULLET = -1;

  private final List<String> inherited;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Entry> conditions;

  /**
   * A paragraph, a list item, or a block, which has no text.
   *
   * @param number of a numbered item, or else {@link #PARAGRAPH} or {@link #BULLET}
   */
  private record Entry(int line, int indent, int number, String text) {
    boolean isItem() {
      return number != PARAGRAPH;
    }

    boolean isParagraph() {
      return !isItem() && !text.isEmpty();
    }

    boolean continues(Entry item) {
      return indent == item.indent && item.number >= 0 && number == item.number + 1;
    }
  }

  /**
   * Reads a section's own text.
   *
   * @param inherited what the section itself stands under
   */
  Introductions(Section section, List<String> inherited) {
    this.inherited = inherited;
    for (Part part : section.parts()) {
      if (part instanceof Part.Prose prose && !prose.isBlock()) {
        read(prose);
      } else if (!(part instanceof Part.Hidden)) {
        entries.add(new Entry(part.line(), 0, PARAGRAPH, ""));
      }
    }
    conditions =
        entries.stream()
            .filter(
                one -> one.isParagraph() && one.indent == 0 && SectionRoles.isConditional(one.text))
            .toList();
  }

  private void read(Part.Prose prose) {
    int line = prose.line();
    for (String text : prose.text().lines().toList()) {
      Matcher marker = MARKER.matcher(text);
      int indent = text.length() - text.stripLeading().length();
      if (marker.lookingAt()) {
        int number = marker.group(1) == null ? BULLET : Integer.parseInt(marker.group(1));
        entries.add(new Entry(line, indent, number, text.strip()));
      } else if (line == prose.line()) {
        entries.add(new Entry(line, indent, PARAGRAPH, text.strip()));
      } else {
        Entry last = entries.removeLast();
        entries.add(new Entry(last.line, last.indent, last.number, last.text + "\n" + text));
      }
      line++;
    }
  }

  /** What the part at a line stands under, from the outermost on. */
  List<String> above(int line) {
    List<Entry> open = new ArrayList<>();
    for (int at = 0; at < entries.size() && entries.get(at).line <= line; at++) {
      Entry entry = entries.get(at);
      if (entry.isItem()) {
        closeForItem(open, entry);
      } else if (entry.isParagraph()) {
        closeForParagraph(open, at);
      }
      if (entry.line < line && !entry.text.isEmpty()) {
        open.add(entry);
      }
    }
    // The first paragraph speaks of the whole section.
    Stream<Entry> first = entries.stream().limit(1).filter(Entry::isParagraph);
    // A condition outside a list may also hold for later steps, until the next condition.
    Stream<Entry> condition =
        conditions.reversed().stream().filter(one -> one.line <= line).limit(1);
    Stream<String> own =
        Stream.of(first, condition, open.stream())
            .flatMap(some -> some)
            .filter(one -> one.line < line)
            .sorted(Comparator.comparingInt(Entry::line))
            .map(Entry::text);
    return Stream.concat(inherited.stream(), own).distinct().toList();
  }

  /** A list that begins without indentation right under an item still belongs to that item. */
  private static void closeForItem(List<Entry> open, Entry item) {
    for (Entry one : List.copyOf(open).reversed()) {
      if (item.continues(one)) {
        closeFrom(open, one);
        return;
      }
    }
    for (Entry one : List.copyOf(open)) {
      boolean sameKind = (one.number == BULLET) == (item.number == BULLET);
      boolean restarts = item.number == 1 && one.number > 1;
      if (one.isItem()
          && (one.indent > item.indent || (one.indent == item.indent && sameKind && !restarts))) {
        closeFrom(open, one);
        return;
      }
    }
  }

  /** A paragraph without indentation ends a list, unless the numbers go on after it. */
  private void closeForParagraph(List<Entry> open, int at) {
    Entry paragraph = entries.get(at);
    for (Entry one : List.copyOf(open)) {
      boolean ends =
          one.isItem()
              ? one.indent >= paragraph.indent && !goesOn(one, at)
              : one.indent >= paragraph.indent
                  && !leadsText(one, paragraph)
                  && open.stream().noneMatch(item -> item.line > one.line && goesOn(item, at));
      if (ends) {
        closeFrom(open, one);
        return;
      }
    }
  }

  private boolean goesOn(Entry item, int from) {
    return entries.subList(from, entries.size()).stream()
        .filter(one -> one.number >= 0 && one.indent <= item.indent)
        .limit(1)
        .anyMatch(one -> one.continues(item));
  }

  /** Whether a paragraph announces further paragraphs, and no other one takes its place. */
  private boolean leadsText(Entry paragraph, Entry later) {
    return announces(paragraph) && !announces(later);
  }

  private boolean announces(Entry paragraph) {
    int next =
        Collections.binarySearch(entries, paragraph, Comparator.comparingInt(Entry::line)) + 1;
    return Stream.of(":", "：", "**").anyMatch(paragraph.text::endsWith)
        && next < entries.size()
        && entries.get(next).isParagraph();
  }

  private static void closeFrom(List<Entry> open, Entry first) {
    open.subList(open.indexOf(first), open.size()).clear();
  }
}
