package dev.tasuki.starter.console.incident;

import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.starter.console.PagePaths;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A piece of a text: words, or a web address that is shown as it is and can be clicked. */
public record LinkedText(String text, boolean link) {
  /** Punctuation behind an address belongs to the sentence. */
  private static final Pattern ADDRESS =
      Pattern.compile("(?i)(?<![a-z])https?://[!#-&*-;=?-\\[\\]_a-z~]*[\\w/=]");

  /** Only what users have written has links: a run may quote any address from a log. */
  public static List<LinkedText> of(String text, String by, ZoneId zone) {
    boolean ofUser = !by.isEmpty() && !by.contains(":");
    List<LinkedText> pieces = new ArrayList<>();
    int from = 0;
    Matcher address = ADDRESS.matcher(text);
    while (ofUser && address.find()) {
      if (PagePaths.isWeb(address.group())) {
        pieces.add(
            new LinkedText(LocalTimes.in(text.substring(from, address.start()), zone), false));
        pieces.add(new LinkedText(address.group(), true));
        from = address.end();
      }
    }
    pieces.add(new LinkedText(LocalTimes.in(text.substring(from), zone), false));
    return pieces;
  }
}
