package dev.tasuki.activities.script.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.catalogue.script.Preview;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the script of a preview has written to {@code $TASUKI_OUTPUT}.
 *
 * @param values typed and masked, with a reference for each file
 */
public record PreviewOutputs(Map<String, Object> values) {
  /**
   * Makes the step's result.
   *
   * @param text the whole standard output, masked
   * @param whole the reference of the file that has this text
   * @throws RunbookException {@code TARGET_INVALID} if the outputs contradict each other
   */
  public Preview preview(String text, String whole) {
    List<?> losses = (List<?>) values.getOrDefault("losses", List.of());
    String beginning = beginning(text);
    return new Preview(
        line(values.getOrDefault("summary", "")),
        count("added"),
        count("changed"),
        count("destroyed"),
        losses.stream().limit(Preview.MOST_LOSSES).map(PreviewOutputs::line).toList(),
        Math.max(0, losses.size() - Preview.MOST_LOSSES),
        flag("nothing"),
        flag("forecast"),
        beginning,
        beginning.length() < text.length(),
        whole,
        Optional.ofNullable(values.getOrDefault("file", values.get("open-file")))
            .map(Object::toString));
  }

  private Optional<Long> count(String name) {
    return Optional.ofNullable((Long) values.get(name));
  }

  private boolean flag(String name) {
    return Boolean.TRUE.equals(values.get(name));
  }

  private static String line(Object text) {
    return ShortText.of(
        OutputLine.printable(text.toString().replaceAll("\\s+", " ")).strip(),
        Preview.LONGEST_LINE);
  }

  /** Part of a line could pass for a whole one, such as the name of another resource. */
  private static String beginning(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    if (bytes.length <= Preview.LONGEST_TEXT) {
      return text;
    }
    String head = new String(bytes, 0, Preview.LONGEST_TEXT, UTF_8);
    return head.substring(0, head.lastIndexOf('\n') + 1);
  }
}
