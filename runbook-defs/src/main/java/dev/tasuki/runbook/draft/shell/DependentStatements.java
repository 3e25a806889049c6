package dev.tasuki.runbook.draft.shell;

import dev.tasuki.runbook.draft.shell.ShellStatement.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Joins the statements of a block that would change their meaning in separate steps. */
public final class DependentStatements {
  /** A trap, a job in the background, or an exit that skips the rest without a failure. */
  private static final Pattern SPANS_BLOCK =
      Pattern.compile(
          "(?m)^\\h*trap\\h|\\$!|^\\h*wait$|(?<=\\S\\h{1,9}|;)(?:exit|return)(?:\\h+0)?\\h*(?:;|$)|^\\h+exit(?:\\h+0)?$");

  private DependentStatements() {}

  public static List<ShellStatement> joined(List<ShellStatement> statements) {
    if (isOneScript(statements)) {
      return List.of(join(statements));
    }
    List<ShellStatement> joined = new ArrayList<>();
    for (ShellStatement statement : statements) {
      int last = joined.size() - 1;
      while (last >= 0 && !runs(joined.get(last))) {
        last--;
      }
      if (last >= 0 && runs(statement) && readsStatus(statement.text())) {
        List<ShellStatement> since = joined.subList(last, joined.size());
        since.add(statement);
        ShellStatement both = join(since);
        since.clear();
        joined.add(both);
      } else {
        joined.add(statement);
      }
    }
    return List.copyOf(joined);
  }

  /** Whether its first line reads the exit code of the statement before it. */
  private static boolean readsStatus(String text) {
    return text.matches("(?s)[^\\n;]*\\$\\?.*");
  }

  private static boolean isOneScript(List<ShellStatement> statements) {
    if (statements.isEmpty() || statements.stream().anyMatch(one -> one.kind() == Kind.UNCLEAR)) {
      return false;
    }
    return statements.getFirst().text().startsWith("!/")
        || statements.stream()
            .filter(one -> runs(one) && ShellNames.function(one.text()).isEmpty())
            .anyMatch(one -> SPANS_BLOCK.matcher(ShellCode.code(one.text())).find());
  }

  private static boolean runs(ShellStatement statement) {
    return statement.kind() == Kind.COMMAND || statement.kind() == Kind.COMPOUND;
  }

  private static ShellStatement join(List<ShellStatement> statements) {
    String text =
        statements.stream()
            .map(one -> (runs(one) ? "" : one.text().startsWith("!/") ? "#" : "# ") + one.text())
            .collect(Collectors.joining("\n"));
    return new ShellStatement(Kind.COMPOUND, statements.getFirst().line(), text);
  }
}
