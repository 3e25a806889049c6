package dev.tasuki.catalogue.masking;

import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds credentials behind percent-encoding or JSON escapes, as in a URL within a URL. */
public final class EncodedSecrets {
  private static final Pattern WORD = Pattern.compile("[^\\s\"']++");
  private static final Pattern ESCAPE = Pattern.compile("(?:%|\\\\{1,4}u00)([0-7]\\p{XDigit})");

  /** Each redirect of a login encodes the address once more. */
  private static final int LAYERS = 3;

  private EncodedSecrets() {}

  /** Runs the search on each decoded word, and adds what it finds at the original position. */
  public static void find(SecretSpans spans, Consumer<SecretSpans> search) {
    if (!spans.text().contains("%") && !spans.text().contains("\\u00")) {
      return;
    }
    Matcher word = WORD.matcher(spans.text());
    while (word.find()) {
      findInRange(spans, word.start(), word.end(), search, LAYERS);
    }
  }

  private static void findInRange(
      SecretSpans spans, int start, int end, Consumer<SecretSpans> search, int layers) {
    Matcher escape = ESCAPE.matcher(spans.text());
    if (layers == 0 || !escape.region(start, end).find()) {
      return;
    }
    StringBuilder text = new StringBuilder();
    int[] origins = new int[end - start + 1];
    int at = start;
    while (at < end) {
      origins[text.length()] = at;
      if (escape.region(at, end).lookingAt()) {
        text.append((char) Integer.parseInt(escape.group(1), 16));
        at = escape.end();
      } else {
        text.append(spans.text().charAt(at++));
      }
    }
    origins[text.length()] = end;
    SecretSpans decoded = new SecretSpans(text.toString());
    search.accept(decoded);
    findInRange(decoded, 0, text.length(), search, layers - 1);
    spans.addDecoded(decoded, origins);
  }
}
