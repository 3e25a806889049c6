package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.draft.ShellQuoting;
import dev.tasuki.cli.importer.draft.ShellQuoting.Context;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the places in a command where a document expects its reader to write a value. */
final class Placeholders {
  static final Pattern PATTERN =
      Pattern.compile(
          "(?<!<)<<?([\\p{L}_][^<>|&;$'\"=`\\n]{0,60})(?<!\\s)>>?"
              + "|\\{\\{\\s*(?!end\\b|else\\b)(?:\\$labels\\.)?([\\p{L}_][\\p{L}\\w-]{0,60})\\s*}}"
              + "|(?<!\\S)[\\[{](?![A-Z]-[A-Z]])([A-Z][A-Z0-9_-]{2,60}|(?<=\\[)[a-z]{3}[a-z_-]{1,57})[\\]}](?!\\S)"
              + "|【([^【】\\n]{1,60})】");

  /** Outside of quotes, a shell would take any such text for two redirections. */
  private static final Pattern IN_SCRIPT =
      Pattern.compile(
          PATTERN.pattern() + "|(?<![<\\d])<([^\\s<>(&][^<>\\n]{0,100})(?<![\\s=-]|\\s\\d)>");

  private static final int ONLY_IN_CODE = 5;

  private Placeholders() {}

  static String name(MatchResult found) {
    int group = 1;
    while (found.group(group) == null) {
      group++;
    }
    return found.group(group);
  }

  /** The text with as many {@code _} in place of each placeholder. */
  static String hidden(String text) {
    return IN_SCRIPT.matcher(text).replaceAll(found -> "_".repeat(found.group().length()));
  }

  /** A script with the expression of a parameter, or a secret, in place of each placeholder. */
  static String filled(String script, ShellVariables variables) {
    ShellQuoting quoting = new ShellQuoting(script);
    return IN_SCRIPT
        .matcher(script)
        .replaceAll(
            found -> {
              Context context = quoting.at(found.start());
              String name = name(found);
              String before = script.substring(0, found.start());
              boolean markup =
                  script.contains("</" + name + ">")
                      || name.endsWith("/")
                      || before.endsWith("(?P")
                      || before.endsWith("(?");
              boolean redirects = found.group().matches("<<[^>]*>|<<\\w+\\h+>>");
              if (context == Context.COMMENT
                  || redirects
                  || (context != Context.CODE && (markup || found.group(ONLY_IN_CODE) != null))) {
                return Matcher.quoteReplacement(found.group());
              }
              boolean data =
                  context == Context.HERE_DOCUMENT || context == Context.LITERAL_DOCUMENT;
              return Matcher.quoteReplacement(
                  variables.inScript(name, data ? name : meant(name, before)));
            });
  }

  private static String meant(String name, String before) {
    String command =
        DraftText.withoutExpressions(
            before.replace("\\\n", " ").replaceFirst("(?s).*[\\n|;&(]\\h*", ""));
    List<String> words = List.of(command.replaceAll("[\"']", "").split("\\s+", -1));
    return PlaceholderNames.of(name, words.subList(0, words.size() - 1), words.getLast());
  }
}
