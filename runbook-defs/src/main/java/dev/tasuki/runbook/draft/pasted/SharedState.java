package dev.tasuki.runbook.draft.pasted;

import dev.tasuki.catalogue.shell.ShellReader;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the lines that later lines may depend on, because they all run in one shell. */
final class SharedState {
  private static final Pattern SETS =
      Pattern.compile(
          PastedLine.START
              + "(?:(?:(?:builtin|command)\\h+)?(?:cd|pushd|popd|export|unset|set|shopt|source|\\.|eval|exec|exit"
              + "|alias|declare|typeset|readonly|let|read|mapfile|readarray|umask|ulimit|trap|function|for)(?![^\\s;&|])"
              + "|(?:\\w+(?:\\[\\w+])?\\+?=[^\\s;&|]*+\\h*+)++(?=[\\n;&|}]|$))"
              + "|(?<![&>|<])&(?![&>])");

  /** A function, and a variable that gets its default. */
  private static final Pattern DEFINES = Pattern.compile("\\w\\h*\\(\\h*\\)|\\$\\{\\w+:?=");

  /** These programs keep a choice in a file, which their later calls read. */
  private static final Pattern SELECTS =
      Pattern.compile(
          "\\b(?:use-context|set-context|kubectx|kubens|update-kubeconfig|aws\\h+configure)\\b");

  private static final Pattern READS_LAST = Pattern.compile("\\$\\{?(?:[?!]|_\\b|PIPESTATUS)");

  private SharedState() {}

  static boolean isSetBy(PastedLine line, List<PastedLine> later) {
    return SETS.matcher(line.shell().outerCode()).find()
        || DEFINES.matcher(line.command()).find()
        || SELECTS.matcher(line.command()).find()
        || (!later.isEmpty() && READS_LAST.matcher(later.getFirst().command()).find())
        || writesFileOf(line, later);
  }

  /** Each script has a folder of its own, and on some runners a file system of its own. */
  private static boolean writesFileOf(PastedLine line, List<PastedLine> later) {
    return ShellReader.commands(line.command()).stream()
        .flatMap(command -> command.outputs().stream())
        .filter(file -> !file.startsWith("/dev/"))
        .anyMatch(file -> later.stream().anyMatch(one -> one.command().contains(file)));
  }
}
