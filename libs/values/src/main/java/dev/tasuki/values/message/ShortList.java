package dev.tasuki.values.message;

import java.util.List;
import java.util.stream.Stream;

/** Cuts a list that is too long for where it is shown, and says so. */
public final class ShortList {
  private ShortList() {}

  /** The first {@code most} of them, and then an entry that counts the rest, if there is any. */
  public static List<String> of(List<String> all, int most) {
    return Text.inEnglish(ofTexts(all.stream().map(Text::literal).toList(), most));
  }

  /** The same with commas between them, for a sentence in any language. */
  public static Text inWords(List<String> all, int most) {
    return Text.join(", ", ofTexts(all.stream().map(Text::literal).toList(), most));
  }

  /** The same for texts. */
  public static List<Text> ofTexts(List<Text> all, int most) {
    return all.size() <= most
        ? all
        : Stream.concat(
                all.stream().limit(most), Stream.of(Text.of("list.and-more", all.size() - most)))
            .toList();
  }
}
