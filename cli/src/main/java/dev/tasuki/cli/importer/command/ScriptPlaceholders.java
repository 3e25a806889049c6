package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.draft.ShellQuoting;
import dev.tasuki.cli.importer.draft.ShellQuoting.Context;
import dev.tasuki.cli.importer.shell.PlaceholderSyntax;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the placeholders of a script with parameters. */
final class ScriptPlaceholders {
  /** A script's own help text shows its arguments, and needs no values for them. */
  private static final Pattern USAGE = Pattern.compile("(?i)\\busage:|使い方|使用方?法|\\$0\\h");

  private ScriptPlaceholders() {}

  /** A script with the expression of a parameter, or a secret, in place of each placeholder. */
  static String filled(String script, ShellVariables variables) {
    ShellQuoting quoting = new ShellQuoting(script);
    return PlaceholderSyntax.IN_SCRIPT
        .matcher(script)
        .replaceAll(
            found -> {
              Context context = quoting.at(found.start());
              String name = PlaceholderSyntax.name(found);
              String before = script.substring(0, found.start());
              boolean markup =
                  script.contains("</" + name + ">")
                      || name.endsWith("/")
                      || before.endsWith("(?P")
                      || before.endsWith("(?");
              boolean usage = USAGE.matcher(before.substring(before.lastIndexOf('\n') + 1)).find();
              boolean redirects = found.group().matches("<<[^>]*>|<<\\w+\\h+>>");
              if (context == Context.COMMENT
                  || redirects
                  || (context != Context.CODE
                      && (markup || usage || PlaceholderSyntax.isOnlyInCode(found)))) {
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
