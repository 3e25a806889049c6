package dev.tasuki.incidents.text;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Leaves out of what runs say the sentences that the reader has been shown already. */
final class RepeatedSentences {
  private static final Pattern BEHIND_A_SENTENCE = Pattern.compile("(?<=\\. |。)");

  private final Set<String> shown = new HashSet<>();

  /** The sentences of the text that are new. From now on they count as shown. */
  String without(String text) {
    List<String> sentences = List.of(BEHIND_A_SENTENCE.split(text, -1));
    String rest =
        sentences.stream().filter(it -> !isShown(it.strip())).collect(Collectors.joining());
    sentences.forEach(it -> shown.add(it.strip()));
    return rest.strip();
  }

  /** A text may have been cut within its last sentence. */
  private boolean isShown(String sentence) {
    if (!sentence.endsWith("…")) {
      return shown.contains(sentence);
    }
    String beginning = sentence.substring(0, sentence.length() - 1);
    return shown.stream().anyMatch(it -> it.startsWith(beginning));
  }

  /** The same, with a remark if something is left out. */
  String shortened(String text, Wording words) {
    String rest = without(text);
    if (rest.equals(text.strip())) {
      return text;
    }
    return rest.isEmpty()
        ? words.text("incidents.repeated")
        : words.text("incidents.repeated.partly", rest);
  }
}
