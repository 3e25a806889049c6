package dev.tasuki.values.message;

import java.util.function.UnaryOperator;

/** Cuts a text that is too long for where it is shown or stored. */
public final class ShortText {
  /** Where it is bound, each text that was cut passes through it, so that a cut can be traced. */
  public static final ScopedValue<UnaryOperator<String>> CUTS = ScopedValue.newInstance();

  private ShortText() {}

  /**
   * The text itself if it fits, else its beginning and an ellipsis; never half of a character.
   *
   * @param most UTF-16 units of the result, the ellipsis among them; at least 1
   */
  public static String of(String text, int most) {
    if (text.length() <= most) {
      return text;
    }
    int end = most - 1;
    if (end > 0 && Character.isHighSurrogate(text.charAt(end - 1))) {
      end--;
    }
    return CUTS.orElse(UnaryOperator.identity()).apply(text.substring(0, end) + "…");
  }
}
