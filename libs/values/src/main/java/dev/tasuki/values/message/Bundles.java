package dev.tasuki.values.message;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Supplier;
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

  static final String PROBLEM_FOLDER = "/dev/tasuki/texts/problem/";

  /** The bundles of messages about problems in files. */
  private static final List<String> PROBLEMS =
      List.of(
          "accounts",
          "callers",
          "customise",
          "error-parts",
          "errors",
          "files",
          "incidents",
          "integrations",
          "journal",
          "parts",
          "rules",
          "settings",
          "steps",
          "temporal");

  /**
   * Whole sentences that earlier releases stored as English, so {@link Sentences} matches them too.
   * Before you reword one, copy it to {@code released}.
   */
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
          "released");

  /** Parts of sentences, which it matches inside of others. */
  static final List<String> MATCHED_PARTS = List.of("phrases", "released-parts");

  /** Found by key only. */
  private static final List<String> KEYED =
      List.of(
          "api",
          "values",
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

  /** Matches a placeholder, with the spaces that separate it from Japanese text. */
  private static final Pattern HOLE =
      Pattern.compile("((?<=" + WIDE + ") )?\\{([+#]?)([0-9])}( (?=" + WIDE + "))?");

  private static final Pattern BEGINS_WIDE = Pattern.compile("^" + WIDE);
  private static final Pattern ENDS_WIDE = Pattern.compile(WIDE + "$");

  private static final Language ENGLISH = new Language("_en.properties");
  private static final Language JAPANESE = new Language("_ja.properties");

  private static final Supplier<Map<String, String>> CATALOGUE =
      Suppliers.memoize(Bundles::catalogueKeys);

  private Bundles() {}

  static Optional<String> keyInCatalogue(String english) {
    return Optional.ofNullable(CATALOGUE.get().get(english));
  }

  private static Map<String, String> catalogueKeys() {
    Properties all = read(Bundles.class, FOLDER + "catalogue_en.properties");
    Map<String, String> keys = new HashMap<>();
    new TreeSet<>(all.stringPropertyNames()).forEach(key -> keys.put(all.getProperty(key), key));
    return keys;
  }

  static boolean isJapanese(Locale language) {
    return language.getLanguage().equals("ja");
  }

  /** Empty if there is no such key, or its sentence needs more arguments. */
  static Optional<String> fill(String key, List<String> arguments, Locale language) {
    Optional<String> found = (isJapanese(language) ? JAPANESE : ENGLISH).sentence(key);
    if (found.isEmpty() || found.get().indexOf('{') < 0) {
      return found;
    }
    return found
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

  private static Properties readAll(String folder, Stream<String> names, String ending) {
    Properties all = new Properties();
    names.forEach(name -> all.putAll(read(Bundles.class, folder + name + ending)));
    return all;
  }

  /** Each folder is read when it is first needed, so checking a file waits for no texts of runs. */
  private static final class Language {
    private final Supplier<Properties> problems;
    private final Supplier<Properties> messages;

    Language(String ending) {
      problems = Suppliers.memoize(() -> readAll(PROBLEM_FOLDER, PROBLEMS.stream(), ending));
      messages =
          Suppliers.memoize(
              () ->
                  readAll(
                      FOLDER,
                      Stream.of(MATCHED, MATCHED_PARTS, KEYED).flatMap(List::stream),
                      ending));
    }

    Optional<String> sentence(String key) {
      String sentence = problems.get().getProperty(key);
      return Optional.ofNullable(sentence == null ? messages.get().getProperty(key) : sentence);
    }
  }
}
