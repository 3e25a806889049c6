package dev.tasuki.activities.gitops.edit;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jgit.diff.Edit;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.Sequence;
import org.eclipse.jgit.diff.SequenceComparator;
import org.eclipse.jgit.diff.Subsequence;
import org.eclipse.jgit.diff.SubsequenceComparator;

/** A text in lines, or a line in words, as JGit compares them. */
final class TextItems extends Sequence {
  private static final Pattern LINE = Pattern.compile("[^\n]*\n|[^\n]+");
  private static final Pattern WORD = Pattern.compile("(?s)[-\\w.+]+|.");

  private final String text;
  private final List<MatchResult> items;

  private TextItems(String text, Matcher items) {
    this.text = text;
    this.items = items.results().toList();
  }

  static TextItems of(String text) {
    return new TextItems(text, LINE.matcher(text));
  }

  TextItems words(int line) {
    return new TextItems(text, WORD.matcher(text).region(start(line), start(line + 1)));
  }

  @Override
  public int size() {
    return items.size();
  }

  /** The position of an item in the text; behind the last item, its end. */
  int start(int item) {
    return item < size() ? items.get(item).start() : items.isEmpty() ? 0 : items.getLast().end();
  }

  String get(int item) {
    return items.get(item).group();
  }

  /** How many words of a line stand before its comment or its end. */
  int beforeComment() {
    int word = 0;
    while (word < size()
        && !get(word).matches("[\r\n]")
        && !(get(word).equals(" ") && text.startsWith("#", start(word + 1)))) {
      word++;
    }
    return word;
  }

  String between(int from, int to) {
    return text.substring(start(from), start(to));
  }

  /** The parts of a range in which the two differ, by what the key makes of each item. */
  List<Edit> differences(TextItems other, Edit range, UnaryOperator<String> key) {
    SequenceComparator<TextItems> comparator =
        new SequenceComparator<>() {
          @Override
          public boolean equals(TextItems one, int i, TextItems two, int j) {
            return key.apply(one.get(i)).equals(key.apply(two.get(j)));
          }

          @Override
          public int hash(TextItems lines, int i) {
            return key.apply(lines.get(i)).hashCode();
          }
        };
    Subsequence<TextItems> own = Subsequence.a(this, range);
    Subsequence<TextItems> others = Subsequence.b(other, range);
    return Subsequence.toBase(
        new HistogramDiff().diff(new SubsequenceComparator<>(comparator), own, others),
        own,
        others);
  }

  List<Edit> differences(TextItems other) {
    return differences(other, new Edit(0, size(), 0, other.size()), UnaryOperator.identity());
  }
}
