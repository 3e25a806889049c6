package dev.tasuki.runs.output;

import java.util.regex.Pattern;

/**
 * A line that a script has printed, already masked.
 *
 * @param number counts from 1 and never changes. A skipped number means that output was omitted
 */
public record OutputLine(long number, OutputChannel channel, String text) {
  /** Stands where output was omitted. */
  public static final String OMITTED = "[...]";

  /** Control sequences and strings of ECMA-48, other escapes, and invisible characters. */
  private static final Pattern UNPRINTABLE =
      Pattern.compile(
          "\\e\\[[0-?]*+[ -/]*+[@-~]|\\e[\\]PX^_][^\\a\\e]*+(?:\\a|\\e\\\\)|\\e[ -/]*+[0-~]"
              + "|[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}&&[^\\t]]");

  public OutputLine {
    text = printable(text);
  }

  /** Removes whatever a terminal would act on, except tabs. */
  public static String printable(String line) {
    return UNPRINTABLE.matcher(line).replaceAll("");
  }
}
