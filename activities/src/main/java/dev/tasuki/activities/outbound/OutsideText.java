package dev.tasuki.activities.outbound;

import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.message.ShortText;
import java.util.regex.Pattern;

/** Sanitizes and truncates untrusted text before it is stored or forwarded. */
public final class OutsideText {
  /** Control characters, unpaired surrogates, and characters that change the text direction. */
  private static final Pattern UNSEEN =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}&&[^\\n\\t]]");

  private OutsideText() {}

  /** With its lines and tabs, and at most so long. */
  public static String lines(String text, int most) {
    String plain = UNSEEN.matcher(text.replaceAll("\\R", "\n")).replaceAll("");
    return ShortText.of(AlterationLog.replaced(text, plain, Alteration.Kind.RE_ENCODED), most);
  }

  /** As one line that a spreadsheet does not take for a formula, should it be exported. */
  public static String title(String text, int most) {
    return ShortText.of(line(text, most).replaceFirst("^[-=+@]", "'$0"), most);
  }

  /** As one line. */
  public static String line(String text, int most) {
    String line = lines(text, Integer.MAX_VALUE).replaceAll("\\s+", " ").strip();
    return ShortText.of(
        AlterationLog.replaced(text.strip(), line, Alteration.Kind.RE_ENCODED), most);
  }
}
