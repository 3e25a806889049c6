package dev.tasuki.runbook.draft.shell;

import dev.tasuki.catalogue.shell.ShellToken;
import dev.tasuki.catalogue.shell.ShellToken.Kind;
import java.util.ArrayList;
import java.util.List;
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
  private static final Pattern REDIRECTION = Pattern.compile("(?s)([<>&|]++-?)\\h*(.*)");
  private static final Pattern BEFORE =
      Pattern.compile("(?s)if|then|elif|else|fi|while|until|do|done|time|[!{}]|\\w+\\+?=.*");

  /** All that a statement runs. A substitution becomes the word {@code $} of its command. */
  public static List<SimpleCommand> in(String statement) {
    List<SimpleCommand> found = new ArrayList<>();
    collect(statement, ShellCode.tokens(statement), false, found);
    return found;
  }

  private static void collect(
      String text, List<ShellToken> tokens, boolean nested, List<SimpleCommand> found) {
    List<String> words = new ArrayList<>();
    List<String> files = new ArrayList<>();
    boolean fed = false;
    for (ShellToken token : tokens) {
      String value = value(text, token, nested, found);
      Matcher redirection = REDIRECTION.matcher(value);
      if (token.kind() == Kind.WORD) {
        boolean descriptor = value.matches("\\d") && text.startsWith(">", token.to());
        if (!descriptor && !(words.isEmpty() && BEFORE.matcher(value).matches())) {
          words.add(value);
        }
      } else if (token.kind() == Kind.REDIRECTION && redirection.matches()) {
        String arrow = redirection.group(1);
        fed |= arrow.startsWith("<");
        if (text.startsWith("<(", token.from())) {
          words.add("$");
        } else if (arrow.matches("<|&?>[>|]?")
            && !redirection.group(2).matches("/dev/(?:null|std\\w+)")) {
          files.add(redirection.group(2));
        }
      } else if (!words.isEmpty() || !files.isEmpty() || !value.equals("\n")) {
        add(new SimpleCommand(List.copyOf(words), List.copyOf(files), fed, nested), found);
        words.clear();
        files.clear();
        fed = value.equals("|");
      }
    }
    add(new SimpleCommand(words, files, fed, nested), found);
  }

  private static void add(SimpleCommand command, List<SimpleCommand> found) {
    if (!command.words().isEmpty() || !command.files().isEmpty()) {
      found.add(command);
    }
  }

  /** Returns a token without its quotes, and collects the commands that it holds. */
  private static String value(
      String text, ShellToken token, boolean nested, List<SimpleCommand> found) {
    StringBuilder value = new StringBuilder();
    int at = token.from();
    for (ShellToken.Nested inner : token.nested()) {
      boolean subshell = inner.from() == token.from() && text.charAt(inner.from()) == '(';
      boolean inArray = text.startsWith("=(", inner.from() - 1);
      boolean sum = text.startsWith("$((", inner.from()) || text.startsWith("((", inner.from());
      if (sum || inArray) {
        inner.tokens().forEach(operand -> substitutionsOf(text, operand, found));
      } else {
        collect(text, inner.tokens(), nested || !subshell, found);
      }
      // The substitutions of a here-document come after its token.
      if (inner.to() <= token.to()) {
        value.append(text, at, inner.from()).append(subshell ? "{" : "$");
        at = inner.to();
      }
    }
    return value.append(text, at, token.to()).toString().replaceAll("[\"']|\\\\\n", "");
  }

  /** In a sum or an array, only substitutions run anything. */
  private static void substitutionsOf(String text, ShellToken token, List<SimpleCommand> found) {
    for (ShellToken.Nested inner : token.nested()) {
      if (text.charAt(inner.from()) == '(' || text.startsWith("$((", inner.from())) {
        inner.tokens().forEach(operand -> substitutionsOf(text, operand, found));
      } else {
        collect(text, inner.tokens(), true, found);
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
