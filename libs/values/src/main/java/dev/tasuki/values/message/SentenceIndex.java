package dev.tasuki.values.message;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** English sentences with their Japanese, by the word that they begin with. */
final class SentenceIndex {
  /** A sentence of the catalogue, and the same in Japanese. */
  record Known(SentencePattern english, String japanese) {
    /** A name that a sentence begins with holds no other sentence. */
    private boolean takes(List<String> parts) {
      if (!english.fixed().getFirst().isEmpty() || japanese.contains("{+0}")) {
        return true;
      }
      return !parts.getFirst().contains(": ") && !parts.getFirst().contains("; ");
    }

    /** The first word of the English sentence; empty if it depends on a placeholder. */
    private String firstWord() {
      String begin = english.fixed().getFirst();
      return english.holes().isEmpty() || begin.contains(" ") ? wordOf(begin) : "";
    }
  }

  /** What a text turned out to be. */
  record Found(Known sentence, List<String> parts) {
    String part(int hole) {
      return parts.get(sentence.english().holes().indexOf(String.valueOf(hole)));
    }
  }

  private final Map<String, List<Known>> byFirstWord = new HashMap<>();
  private final List<Known> withoutWord = new ArrayList<>();

  SentenceIndex(List<Known> sentences) {
    List<Known> sorted = new ArrayList<>(sentences);
    // What says most by itself comes first, so that a general sentence does not take its place.
    sorted.sort(
        Comparator.comparingInt((Known one) -> one.english().fixedLength())
            .reversed()
            .thenComparing(one -> String.join("{}", one.english().fixed())));
    for (Known one : sorted) {
      if (one.firstWord().isEmpty()) {
        withoutWord.add(one);
        byFirstWord.values().forEach(known -> known.add(one));
      } else {
        byFirstWord.computeIfAbsent(one.firstWord(), _ -> new ArrayList<>(withoutWord)).add(one);
      }
    }
  }

  /** Which sentence the text is. */
  Optional<Found> find(String text) {
    for (Known one : byFirstWord.getOrDefault(wordOf(text), withoutWord)) {
      Optional<List<String>> parts = one.english().parts(text);
      if (parts.filter(one::takes).isPresent()) {
        return Optional.of(new Found(one, parts.get()));
      }
    }
    return Optional.empty();
  }

  private static String wordOf(String text) {
    int end = text.indexOf(' ');
    return end < 0 ? text : text.substring(0, end);
  }
}
