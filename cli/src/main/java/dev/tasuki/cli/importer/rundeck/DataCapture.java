package dev.tasuki.cli.importer.rundeck;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A log filter of the type {@code key-value-data}, as a command of {@code sed} that prints {@code
 * key=value} for each matching line.
 *
 * @param name the only key that it gives; empty if each line names its own
 */
record DataCapture(String sed, String name) {
  /** Rundeck's default, as its releases have written it. */
  private static final Pattern USUAL =
      Pattern.compile(
          "|\\^RUNDECK:DATA:(\\\\s\\*)?\\((\\.\\+\\??|\\[\\^\\\\s]\\+\\?)\\)\\\\s\\*=\\\\s\\*\\(\\.\\+\\)\\$");

  /** One element that means the same in Java and in POSIX, or that has a translation. */
  private static final Pattern ELEMENT =
      Pattern.compile(
          "\\\\[sSdw.*+?()\\[{|^$\\\\/:=\"-]|\\[\\^?[\\w .,:=@-]+]|\\((?!\\?)"
              + "|(?:[*+?]|\\{[0-9]+(?:,[0-9]*)?})(?![?+])|[^\\\\\\[(*+?{|'\\n]");

  private static final Map<String, String> POSIX =
      Map.of(
          "\\s", "[[:space:]]",
          "\\S", "[^[:space:]]",
          "\\d", "[0-9]",
          "\\w", "[[:alnum:]_]",
          "/", "\\/",
          "\\:", ":",
          "\\=", "=",
          "\\\"", "\"",
          "\\-", "-");

  /** Empty for another filter, or if {@code sed} could match other text than Rundeck does. */
  static Optional<DataCapture> of(JobFields filter) {
    JobFields config = filter.fields("config");
    if (!filter.peek("type").equals("key-value-data") || config.peekFlag("matchSubstrings")) {
      return Optional.empty();
    }
    String regex = config.peek("regex");
    if (USUAL.matcher(regex).matches()) {
      return Optional.of(
          new DataCapture(
              "s/^RUNDECK:DATA:[[:space:]]*([^=[:space:]]+)[[:space:]]*=[[:space:]]*(.+)$/\\1=\\2/p",
              ""));
    }
    int groups = groups(regex);
    String name = groups == 1 ? config.peek("name").strip() : "";
    if (groups != 2 && !name.matches("[\\w.-]+")) {
      return Optional.empty();
    }
    String pair = name.isEmpty() ? "\\1=\\2" : name + "=\\1";
    return posix(regex).map(one -> new DataCapture("s/^" + one + "$/" + pair + "/p", name));
  }

  /** Counts the filter as carried over. */
  static void markRead(JobFields filter) {
    filter.skip("type");
    filter
        .fields("config")
        .skip("regex", "name", "logData", "invalidKeyPattern", "matchSubstrings");
    filter.fields("config").skipIf("replaceFilteredResult", "false");
  }

  private static int groups(String regex) {
    try {
      return Pattern.compile(regex).matcher("").groupCount();
    } catch (PatternSyntaxException _) {
      return 0;
    }
  }

  private static Optional<String> posix(String regex) {
    String inner = regex.replaceFirst("^\\^", "").replaceFirst("(?<!\\\\)\\$$", "");
    StringBuilder posix = new StringBuilder();
    Matcher element = ELEMENT.matcher(inner);
    for (int at = 0; at < inner.length(); at = element.end()) {
      if (!element.region(at, inner.length()).lookingAt()) {
        return Optional.empty();
      }
      posix.append(POSIX.getOrDefault(element.group(), element.group()));
    }
    return Optional.of(posix.toString());
  }

  boolean mayGive(String variable) {
    return name.isEmpty() || ContextReference.variable("data." + name).equals(variable);
  }
}
