package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.shell.ShellCode;
import dev.tasuki.runbook.draft.shell.ShellNames;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The clones and temporary folders that scripts have made, which are alike on every machine. */
final class OwnFolders {
  private static final Pattern CLONES =
      Pattern.compile(
          "git\\h+clone(?:\\h+-(?:b|-branch|-depth)\\h\\S+|\\h+-\\S+)*\\h+\\S+[/:]([\\w.-]+?)(?:\\.git)?(?:\\h+(\\w[\\w.-]*))?");

  private static final Pattern TEMPORARY =
      Pattern.compile("(?:(\\w+)=|cd\\h+)\"?\\$\\(mktemp -d\\)\"?");

  /** The folders that scripts have made, as a {@code cd} names them. */
  private final Set<String> made = new HashSet<>();

  private final Set<String> functions = new HashSet<>();

  private boolean inOwnFolder;

  /** Takes a statement that a script runs, and says whether it makes or uses such a folder. */
  boolean take(String statement) {
    ShellNames.function(statement).ifPresent(functions::add);
    boolean makes = false;
    for (String command : ShellCode.pipelines(statement)) {
      Optional<String> folder = folderMadeBy(command);
      folder.ifPresent(made::add);
      makes |= folder.isPresent();
      inOwnFolder |= entersOwnFolder(command);
    }
    return makes || inOwnFolder;
  }

  boolean isInside() {
    return inOwnFolder;
  }

  void leave() {
    inOwnFolder = false;
  }

  /** Whether a statement needs no more of the machine than what earlier scripts have made. */
  boolean worksAnywhere(String statement) {
    List<String> commands = ShellCode.pipelines(statement);
    Set<String> makes = new HashSet<>();
    commands.forEach(one -> folderMadeBy(one).ifPresent(folder -> makes.add("cd " + folder)));
    return PortableCommands.is(statement, inOwnFolder)
        || commands.stream()
            .allMatch(one ->
                PortableCommands.is(one, inOwnFolder)
                    || folderMadeBy(one).isPresent()
                    || entersOwnFolder(one)
                    || makes.contains(one.replace("\"", ""))
                    || functions.stream()
                        .anyMatch(name -> one.matches(name + "(?:\\h[^|<>(`]*)?")));
  }

  private static Optional<String> folderMadeBy(String command) {
    Matcher clone = CLONES.matcher(command);
    Matcher temporary = TEMPORARY.matcher(command);
    if (clone.matches()) {
      return Optional.of(clone.group(clone.group(2) == null ? 1 : 2));
    }
    return temporary.matches() && temporary.group(1) != null
        ? Optional.of("$" + temporary.group(1))
        : Optional.empty();
  }

  private boolean entersOwnFolder(String command) {
    String folder = command.replaceAll("[\"{}]|^cd\\h+|/$", "");
    return command.startsWith("cd")
        && (TEMPORARY.matcher(command).matches()
            || made.contains(folder)
            || (inOwnFolder && folder.matches("\\w[\\w/-]*")));
  }
}
