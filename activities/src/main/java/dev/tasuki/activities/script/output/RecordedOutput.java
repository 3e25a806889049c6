package dev.tasuki.activities.script.output;

import dev.tasuki.values.message.ShortText;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a script has printed, masked and short enough for a step's result.
 *
 * @param truncated whether anything is missing from {@code stdout} or {@code stderr}
 * @param evidence the digest of the longer log in the payload store; empty if the script printed
 *     nothing, or the log could not be stored
 */
public record RecordedOutput(String stdout, String stderr, boolean truncated, String evidence) {
  private static final int LAST_LINES = 3;
  private static final int LONGEST_LINE = 200;

  /** The end of standard error, or else of standard output, on one line for a failure's message. */
  public String lastLines() {
    List<String> lines =
        (stderr.isBlank() ? stdout : stderr).lines().filter(line -> !line.isBlank()).toList();
    return lines.stream()
        .skip(Math.max(0, lines.size() - LAST_LINES))
        .map(line -> ShortText.of(line.strip(), LONGEST_LINE))
        .collect(Collectors.joining(" | "));
  }
}
