package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.shell.ShellCode;
import dev.tasuki.runbook.draft.shell.ShellNames;
import dev.tasuki.runbook.draft.shell.SimpleCommand;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognises the commands that only look, and whose failure may be the answer that the document
 * expects. A person reads their output and goes on, so they do not hold a run.
 */
final class Checks {
  /** The exit code of a script in which a check has failed. */
  static final int FAILED = 99;

  private static final Pattern READS =
      Pattern.compile(
          "(?:(?:kubectl|oc|helm|flux|velero|argocd|istioctl|eksctl|gcloud|az|docker|podman|git|systemctl|service)"
              + "(?: (?!exec|run|delete|create|apply|patch|set)\\S+){0,6}? (?:get|describe|logs|top|diff|can-i|status|history|list|ls|ps|show|inspect|analyze|check|is-\\w+)"
              + "|aws(?: \\S+){1,7}? (?:(?:describe|list|get|head)-\\S+|ls)"
              + "|curl(?!.* (?:-[a-zA-Z]*[dFTO]\\b|-X(?! ?(?:GET|HEAD))|--(?:data|form|json|request|upload)))"
              + "|[ezf]?grep|pgrep|diff|cmp|test|\\[\\[?|ls|cat|head|tail|stat|du|df|ps|ss|netstat|lsof|which|id|getent"
              + "|(?:psql|mysql).* -[ce] +(?i:select|show)(?!.*pg_[a-z_]+\\()"
              + "|journalctl|ping|nc|dig|nslookup|host|openssl s_client|pg_isready|redis-cli.* (?i:ping))(?: .*)?");
  private static final Pattern WRAPPER =
      Pattern.compile(
          "^(?:sudo(?: -u \\S+)?|(?:kubectl|oc) .*? --|docker exec(?: -\\S+)* \\S+|ssh(?: -[ilopJ] \\S+| -\\S+)* \\S+) ");
  private static final Pattern SEARCHES = Pattern.compile("(?s).*\\|\\s*e?grep\\h[^;&]*");

  private Checks() {}

  /** Whether it only reads, or ends in a search that may find nothing. */
  static boolean is(String statement) {
    List<SimpleCommand> commands = commands(statement);
    boolean assigns = commands.isEmpty() && ShellCode.code(statement).matches("\\w+=[^;&\\n]*");
    boolean searches =
        SEARCHES.matcher(statement).matches()
            && !statement.matches("(?s).*(?:xargs|\\|\\|).*")
            && (assigns
                || (commands.stream().filter(one -> !one.filters()).count() == 1
                    && commands.stream()
                        .anyMatch(one -> one.line().matches("e?grep .*|.*\\| ?e?grep .*"))));
    return searches || onlyReads(statement);
  }

  /** Whether it prints a fixed text, which a form shows as well. */
  static boolean onlySpeaks(String statement) {
    return statement.startsWith("echo ")
        && statement.chars().noneMatch(c -> "$`<>|;&*{\n".indexOf(c) >= 0);
  }

  static boolean onlyReads(String statement) {
    List<SimpleCommand> commands = commands(statement);
    return commands.stream().anyMatch(Checks::reads)
        && commands.stream().allMatch(one -> one.files().isEmpty())
        && commands.stream()
            .allMatch(
                one -> reads(one) || one.filters() || one.line().matches("(?:echo|for)\\b.*"));
  }

  /** None if nothing can be appended to the statement, or if it handles its own failure. */
  private static List<SimpleCommand> commands(String statement) {
    String plain = statement.replaceAll(DraftText.OPEN + ".*?" + DraftText.CLOSE, "value");
    String code = ShellCode.code(plain);
    return code.contains("<<") || code.contains("||") || ShellNames.function(statement).isPresent()
        ? List.of()
        : SimpleCommand.in(plain).stream().filter(one -> !one.nested()).toList();
  }

  private static boolean reads(SimpleCommand command) {
    String line = WRAPPER.matcher(command.line()).replaceFirst("");
    return READS.matcher(WRAPPER.matcher(line).replaceFirst("")).matches()
        && !line.matches(".*(?:;\\s*\\S|&&).*");
  }

  /** The statement, so that its failure is noted and the script goes on. */
  static String noted(String statement) {
    int end = ShellCode.code(statement).replaceFirst("[\\s;]+\\z", "").length();
    return statement.substring(0, end) + " || check_failed=" + FAILED + statement.substring(end);
  }
}
