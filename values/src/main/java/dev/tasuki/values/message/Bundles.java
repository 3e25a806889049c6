package dev.tasuki.values.message;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The sentences of {@link Text}, in {@code NAME_en.properties} and {@code NAME_ja.properties} of
 * the module {@code texts}. A key stands in one pair of files only. {@code {0}} is an argument. In
 * Japanese, {@code {+0}} is an argument that is a text itself, and loses the spaces around it if it
 * is Japanese.
 */
final class Bundles {
  static final String FOLDER = "/dev/tasuki/texts/message/";

  /** Whole sentences, which {@link Sentences} matches too. */
  static final List<String> MATCHED =
      List.of(
          "sentences",
          "runs",
          "handlers",
          "progress",
          "switches",
          "coordination",
          "sandbox",
          "histories",
          "causes",
          "awsactions",
          "alerts",
          "workloads",
          "calls",
          "callers",
          "diagnosis-actions",
          "probes",
          "accounts",
          "requests",
          "journal",
          "slack",
          "systems",
          "tests",
          "drills",
          "catalogue",
          "oncall",
          "operations");

  /** Parts of sentences, which it matches inside of others. */
  static final List<String> MATCHED_PARTS = List.of("phrases");

  /** Found by key only. New sentences go here. */
  private static final List<String> KEYED =
      List.of(
          "aws-causes",
          "aws-side",
          "capacity",
          "console",
          "diagnosis",
          "gitops",
          "kubeconfig",
          "temporal",
          "effects",
          "incidents",
          "steps");

  private static final String WIDE = "[\\u3000-\\u30FF\\u4E00-\\u9FFF\\uFF00-\\uFF60]";

  /** With the spaces that part it from Japanese text. */
  private static final Pattern HOLE =
      Pattern.compile("((?<=" + WIDE + ") )?\\{([+#]?)([0-9])}( (?=" + WIDE + "))?");

  private static final Pattern BEGINS_WIDE = Pattern.compile("^" + WIDE);
  private static final Pattern ENDS_WIDE = Pattern.compile(WIDE + "$");

  private Bundles() {}

  static boolean isJapanese(Locale language) {
    return language.getLanguage().equals("ja");
  }

  /** Empty if there is no such key, or its sentence needs more arguments. */
  static Optional<String> fill(String key, List<String> arguments, Locale language) {
    return Optional.ofNullable((isJapanese(language) ? Japanese.ALL : English.ALL).getProperty(key))
        .filter(
            sentence ->
                HOLE.matcher(sentence)
                    .results()
                    .allMatch(hole -> Integer.parseInt(hole.group(3)) < arguments.size()))
        .map(sentence -> fill(sentence, arguments::get, arguments::get));
  }

  /** Puts {@code data} into the holes {@code {0}}, and {@code texts} into {@code {+0}}. */
  static String fill(String sentence, IntFunction<String> data, IntFunction<String> texts) {
    return HOLE.matcher(sentence)
        .replaceAll(
            hole -> {
              boolean words = hole.group(2).equals("+");
              String said = (words ? texts : data).apply(Integer.parseInt(hole.group(3)));
              boolean before = hole.start(1) >= 0 && !(words && BEGINS_WIDE.matcher(said).find());
              boolean behind = hole.start(4) >= 0 && !(words && ENDS_WIDE.matcher(said).find());
              return Matcher.quoteReplacement((before ? " " : "") + said + (behind ? " " : ""));
            });
  }

  /** A file beside a class. */
  static Properties read(Class<?> beside, String file) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(ResourceText.of(beside, file)));
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read", e);
    }
    return properties;
  }

  private static Properties readAll(String ending) {
    Properties all = new Properties();
    Stream.of(MATCHED, MATCHED_PARTS, KEYED)
        .flatMap(List::stream)
        .forEach(name -> all.putAll(read(Bundles.class, FOLDER + name + ending)));
    return all;
  }

  /** Each language is read when it is first needed. */
  private static final class English {
    static final Properties ALL = readAll("_en.properties");
  }

  private static final class Japanese {
    static final Properties ALL = readAll("_ja.properties");
  }
}
