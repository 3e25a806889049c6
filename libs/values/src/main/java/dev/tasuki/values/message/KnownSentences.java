package dev.tasuki.values.message;

import dev.tasuki.values.message.SentenceIndex.Found;
import dev.tasuki.values.message.SentenceIndex.Known;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the Japanese of English sentences that were already put together.
 *
 * <p>{@code NAME_en.properties} has the sentences with holes ({@link SentencePattern}), and {@code
 * NAME_ja.properties} the same in Japanese. There {@code {0}} is put in as it is, and {@code {+0}}
 * is a sentence or a part of one that is looked up itself.
 */
public final class KnownSentences {
  /** The maximum nesting depth of sentences inside placeholders. */
  private static final int DEEPEST = 6;

  private static final int LONGEST = 2_000;
  private static final int MOST_JOINED = 8;
  private static final String BETWEEN = "; ";

  private static final Pattern ENDS_SENTENCE = Pattern.compile("[。？]$");

  private final SentenceIndex sentences;
  private final SentenceIndex withParts;
  private final Semicolons semicolons;

  /** What a semicolon in a text most likely is. */
  public enum Semicolons {
    /** The end of a sentence: the text is split first. */
    END_SENTENCES,
    /** Part of a value, such as a command: it stays, and only an unknown text is split there. */
    MAY_BE_DATA
  }

  private KnownSentences(List<Known> sentences, List<Known> parts, Semicolons semicolons) {
    this.semicolons = semicolons;
    this.sentences = new SentenceIndex(sentences);
    this.withParts = new SentenceIndex(Stream.concat(sentences.stream(), parts.stream()).toList());
  }

  /**
   * Those of several files beside a class. A text may also be several of them, with semicolons
   * between.
   *
   * @param sentences names of files with whole sentences
   * @param parts names of files with parts, which mean something in a hole only
   */
  public static KnownSentences of(
      Class<?> room, List<String> sentences, List<String> parts, Semicolons semicolons) {
    return new KnownSentences(read(room, sentences), read(room, parts), semicolons);
  }

  /** In Japanese; empty if it is not known. The sentence is data, and not escaped. */
  public Optional<String> japanese(String english) {
    return english.length() > LONGEST ? Optional.empty() : japanese(english, 0);
  }

  /** The same for what stands inside another sentence. */
  Optional<String> japaneseOfPart(String english) {
    return english.length() > LONGEST ? Optional.empty() : japanese(english, 1);
  }

  private Optional<String> japanese(String english, int depth) {
    if (depth == DEEPEST) {
      return Optional.empty();
    }
    return switch (semicolons) {
      case END_SENTENCES -> joined(english, depth).or(() -> one(english, depth));
      case MAY_BE_DATA -> one(english, depth).or(() -> joined(english, depth));
    };
  }

  private Optional<String> one(String english, int depth) {
    return (depth == 0 ? sentences : withParts).find(english).map(found -> filled(found, depth));
  }

  /** Several sentences with semicolons between them; one may have a semicolon itself. */
  private Optional<String> joined(String english, int depth) {
    List<String> pieces = List.of(english.split(BETWEEN, -1));
    if (pieces.size() == 1 || pieces.size() > MOST_JOINED) {
      return Optional.empty();
    }
    StringBuilder said = new StringBuilder();
    int from = 0;
    for (int to = 1; to <= pieces.size(); to++) {
      Optional<String> next = one(String.join(BETWEEN, pieces.subList(from, to)), depth);
      if (next.isPresent()) {
        said.append(said.isEmpty() ? "" : separatorAfter(said)).append(next.get());
        from = to;
      }
    }
    return from == pieces.size() ? Optional.of(said.toString()) : Optional.empty();
  }

  private String separatorAfter(CharSequence said) {
    return switch (semicolons) {
      case END_SENTENCES -> ENDS_SENTENCE.matcher(said).find() ? "" : "。";
      case MAY_BE_DATA -> BETWEEN;
    };
  }

  private String filled(Found found, int depth) {
    return Placeholders.fill(
        found.sentence().japanese(),
        found::part,
        hole -> japanese(found.part(hole), depth + 1).orElse(found.part(hole)));
  }

  private static List<Known> read(Class<?> room, List<String> names) {
    List<Known> known = new ArrayList<>();
    for (String name : names) {
      Properties english = Bundles.read(room, name + "_en.properties");
      Properties japanese = Bundles.read(room, name + "_ja.properties");
      for (String key : english.stringPropertyNames()) {
        SentencePattern pattern = SentencePattern.of(english.getProperty(key));
        known.add(new Known(pattern, japanese.getProperty(key, "")));
      }
    }
    return known;
  }
}
