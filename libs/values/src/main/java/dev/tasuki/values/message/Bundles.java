package dev.tasuki.values.message;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sentences of {@link Text}, in {@code NAME_en.properties} and {@code NAME_ja.properties} of
 * the module {@code texts}. A key stands in one pair of files only. {@link Placeholders} describes
 * their syntax.
 */
final class Bundles {
  static final String FOLDER = "/dev/tasuki/texts/message/";

  private static final String PROBLEM_FOLDER = "/dev/tasuki/texts/problem/";

  private static final String LABEL_FOLDER = "/dev/tasuki/texts/label/";

  /** The bundles of messages about problems in files. */
  private static final List<String> PROBLEMS =
      List.of(
          "accepted",
          "accounts",
          "branch",
          "callers",
          "customise",
          "declared",
          "error-parts",
          "errors",
          "files",
          "incidents",
          "integrations",
          "journal",
          "parts",
          "rules",
          "runners",
          "settings",
          "step-scripts",
          "steps",
          "temporal",
          "workflows");

  /** What runs store, and programs send to each other. */
  private static final List<String> MESSAGES =
      List.of(
          "accounts",
          "alerts",
          "api",
          "applications",
          "attachments",
          "aws-causes",
          "aws-side",
          "awsactions",
          "bound",
          "callers",
          "calls",
          "capacity",
          "catalogue",
          "causes",
          "console",
          "coordination",
          "delayed",
          "diagnosis",
          "diagnosis-actions",
          "diagnosis-objects",
          "drills",
          "effects",
          "executions",
          "failover",
          "gitops",
          "handlers",
          "histories",
          "incidents",
          "journal",
          "kubeconfig",
          "oncall",
          "one-off-runs",
          "phrases",
          "pinned",
          "plugin-code",
          "probes",
          "progress",
          "pull-requests",
          "render",
          "render-programs",
          "repeated",
          "requests",
          "retired",
          "runs",
          "sandbox",
          "scheduled",
          "script-output",
          "script-pods",
          "script-shell",
          "sentences",
          "slack",
          "ssh",
          "standing",
          "steps",
          "switches",
          "systems",
          "targets",
          "temporal",
          "tests",
          "timed",
          "updaters",
          "values",
          "workflows",
          "workloads");

  /**
   * What front ends show at once. The keys of a file begin with its name, so a command reads only
   * the files that it needs.
   */
  static final List<String> LABELS =
      List.of(
          "alerting",
          "asked",
          "chat",
          "checkup",
          "cli",
          "customise",
          "demo",
          "diagnose",
          "dialog",
          "draft",
          "evidence-page",
          "incidents",
          "local",
          "log",
          "meaning",
          "notices",
          "planned",
          "problem",
          "readiness",
          "repository",
          "ring",
          "rundeck",
          "schedules",
          "temporal-ui",
          "tested",
          "tools",
          "view",
          "web");

  private static final Language ENGLISH = new Language("_en.properties");
  private static final Language JAPANESE = new Language("_ja.properties");

  private Bundles() {}

  static boolean isJapanese(Locale language) {
    return language.getLanguage().equals("ja");
  }

  /** Empty if there is no such key, or its sentence needs more arguments. */
  static Optional<String> fill(String key, List<String> arguments, Locale language) {
    return (isJapanese(language) ? JAPANESE : ENGLISH)
        .sentence(key)
        .flatMap(sentence -> Placeholders.fill(sentence, arguments));
  }

  static boolean has(String key) {
    return ENGLISH.sentence(key).isPresent();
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

  /** Files are read when they are first needed, so checking a file waits for no texts of runs. */
  private static final class Language {
    private final Map<String, Properties> loaded = new ConcurrentHashMap<>();
    private final Map<String, String> found = new ConcurrentHashMap<>();
    private final String ending;

    Language(String ending) {
      this.ending = ending;
    }

    Optional<String> sentence(String key) {
      return Optional.ofNullable(found.computeIfAbsent(key, it -> find(it).orElse(null)));
    }

    private Optional<String> find(String key) {
      String first = key.substring(0, Math.max(0, key.indexOf('.')));
      String sentence =
          LABELS.contains(first) ? files(LABEL_FOLDER, List.of(first)).getProperty(key) : null;
      if (sentence == null) {
        sentence = files(PROBLEM_FOLDER, PROBLEMS).getProperty(key);
      }
      return Optional.ofNullable(
          sentence == null ? files(FOLDER, MESSAGES).getProperty(key) : sentence);
    }

    private Properties files(String folder, List<String> names) {
      return loaded.computeIfAbsent(
          folder + names.getFirst(),
          _ -> {
            Properties all = new Properties();
            names.forEach(name -> all.putAll(read(Bundles.class, folder + name + ending)));
            return all;
          });
    }
  }
}
