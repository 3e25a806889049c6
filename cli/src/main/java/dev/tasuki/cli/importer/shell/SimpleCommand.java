package dev.tasuki.cli.importer.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One program with its arguments, wherever it stands in a statement.
 *
 * @param words without quotes, keywords, redirections, and the variables that are set before it
 * @param files that it is redirected from or to
 * @param fed whether its input is a pipe, a file or a here-document
 * @param nested whether it stands in a substitution
 */
public record SimpleCommand(List<String> words, List<String> files, boolean fed, boolean nested) {
  private static final Pattern SUBSTITUTION = Pattern.compile("[$<]\\(([^()]*)\\)|`([^`]*)`");
  private static final Pattern COMMAND = Pattern.compile("(?:[<>]&|&>|[^\\n;&|()])++");
  private static final Pattern WORD = Pattern.compile("([\\d&]?[<>]++[&-]?)?\\h*+([^\\s<>]++)");
  private static final Pattern BEFORE =
      Pattern.compile("(?s)if|then|elif|else|fi|while|until|do|done|time|[!{}]|\\w+\\+?=.*");

  /** All that a statement runs. A substitution becomes the word {@code $} of its command. */
  public static List<SimpleCommand> in(String statement) {
    List<SimpleCommand> found = new ArrayList<>();
    StringBuilder text = new StringBuilder(statement.replace("\\\n", "  "));
    StringBuilder code = new StringBuilder(ShellCode.code(statement));
    for (Matcher inner = SUBSTITUTION.matcher(code); inner.find(); inner.reset()) {
      int group = inner.group(1) == null ? 2 : 1;
      split(text.substring(inner.start(group), inner.end(group)), inner.group(group), true, found);
      text.replace(inner.start(), inner.end(), "$");
      code.replace(inner.start(), inner.end(), "$");
    }
    split(text.toString(), code.toString(), false, found);
    return found;
  }

  private static void split(String text, String code, boolean nested, List<SimpleCommand> found) {
    int documents = 0;
    for (MatchResult one : COMMAND.matcher(code).results().toList()) {
      String before = code.substring(0, one.start());
      if (documents > 0 && before.endsWith("\n") && one.group().matches("_+")) {
        documents--;
        continue;
      }
      boolean fed = before.stripTrailing().endsWith("|") && !before.stripTrailing().endsWith("||");
      List<String> words = new ArrayList<>();
      List<String> files = new ArrayList<>();
      for (Matcher word = WORD.matcher(code).region(one.start(), one.end()); word.find(); ) {
        String value = text.substring(word.start(2), word.end(2)).replaceAll("[\"']", "");
        String arrow = word.group(1) == null ? "" : word.group(1);
        fed |= arrow.startsWith("<");
        if (arrow.matches("<<-?")) {
          documents++;
        } else if (arrow.matches(".?(?:<|>>?)") && !value.matches("/dev/(?:null|std\\w+)")) {
          files.add(value);
        } else if (arrow.isEmpty() && !(words.isEmpty() && BEFORE.matcher(value).matches())) {
          words.add(value);
        }
      }
      if (!words.isEmpty() || !files.isEmpty()) {
        found.add(new SimpleCommand(words, files, fed, nested));
      }
    }
  }

  /** Its words on one line, without {@code xargs} or {@code timeout} before the program. */
  public String line() {
    return String.join(" ", words)
        .replace('\n', ' ')
        .replaceFirst("^(?:xargs(?: -[InPL] \\S++| -\\S++)*+|timeout \\d\\S*) ", "");
  }

  /** Whether it only works on the text that it is fed. */
  public boolean filters() {
    return fed
        && line()
            .matches(
                "(?:[ef]?grep|jq|yq|awk|sed(?! -i)|cut|sort|uniq|wc|tr|head|tail|base64|column|less|more"
                    + "|openssl x509|python3? -m json\\.tool)(?: .*)?|cat|xargs");
  }
}
