package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.stream.Stream;

/** Cuts the effects of a preview to as many lines as an approval request shows. */
public final class Effects {
  private static final int MOST = 20;

  private Effects() {}

  /** {@code head} first, then as many of {@code details} as fit; the last line counts the rest. */
  public static List<Text> of(List<Text> head, List<Text> details) {
    List<Text> lines = Stream.concat(head.stream(), details.stream()).toList();
    return lines.size() <= MOST ? lines : first(MOST - 1, lines);
  }

  /** As many of the lines as leave room for all of {@code last}, and then these. */
  static List<Text> endingWith(List<Text> lines, List<Text> last) {
    int room = MOST - last.size();
    List<Text> shown = lines.size() <= room ? lines : first(room - 1, lines);
    return Stream.concat(shown.stream(), last.stream()).toList();
  }

  /** Returns the first {@code shown} lines, plus a line with the number omitted, if any. */
  public static List<Text> first(int shown, List<Text> lines) {
    return lines.size() <= shown
        ? lines
        : Stream.concat(
                lines.stream().limit(shown),
                Stream.of(Text.of("list.and-more", lines.size() - shown)))
            .toList();
  }

  /** Lines of data, such as the fields of an object, which are the same in every language. */
  public static List<Text> data(List<String> lines) {
    return lines.stream().map(Text::literal).toList();
  }
}
