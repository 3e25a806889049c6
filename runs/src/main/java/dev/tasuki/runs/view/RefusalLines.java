package dev.tasuki.runs.view;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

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
    if (field(refusal).isPresent()) {
      return List.of(refusal);
    }
    return english
        .lines()
        .map(line -> line.strip().replaceFirst("^- ", ""))
        .filter(line -> !line.isEmpty())
        .map(Text::unkeyed)
        .toList();
  }

  /** A line about one field of a form. */
  public static Text aboutField(String field, String complaint) {
    return Text.of("form.field", field, Text.unkeyed(complaint));
  }

  /** The field that a line is about, if any. */
  public static Optional<String> field(Text line) {
    return line.argumentOf("form.field", 0).map(Text::english);
  }
}
