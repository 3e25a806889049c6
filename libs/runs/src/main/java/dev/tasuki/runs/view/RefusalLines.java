package dev.tasuki.runs.view;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** A refusal says why in its first line. Further lines list what differs, is wrong or is open. */
public final class RefusalLines {
  private RefusalLines() {}

  /** Without their dashes. A line that was joined as one stays whole, whatever its values hold. */
  public static List<Text> of(Text refusal) {
    String english = refusal.english();
    List<Text> parts = refusal.parts();
    // A part with a key of a newer build has no English here.
    boolean known = parts.stream().allMatch(part -> english.contains(part.english()));
    if (known && english.startsWith(parts.getFirst().english() + "\n")) {
      return parts;
    }
    List<String> lines = lines(english);
    if (field(refusal).isPresent() || lines.equals(List.of(english))) {
      return List.of(refusal);
    }

    List<String> japanese = lines(refusal.in(Locale.JAPANESE));
    if (japanese.size() != lines.size() || japanese.equals(lines)) {
      return lines.stream().map(Text::literal).toList();
    }
    return IntStream.range(0, lines.size())
        .mapToObj(at -> Text.translated(lines.get(at), japanese.get(at)))
        .toList();
  }

  private static List<String> lines(String text) {
    return text.lines()
        .map(line -> line.strip().replaceFirst("^- ", ""))
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /** A line about one field of a form. */
  public static Text aboutField(String field, Text complaint) {
    return Text.of("form.field", field, complaint);
  }

  /** The field that a line is about, if any. */
  public static Optional<String> field(Text line) {
    return line.argumentOf("form.field", 0).map(Text::english);
  }
}
