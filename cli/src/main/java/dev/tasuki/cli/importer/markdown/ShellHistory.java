package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.shell.SecretReads;
import dev.tasuki.runbook.draft.shell.ShellNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The lines by which earlier scripts set up their shell. A later script repeats those that it
 * needs, and is offered only if the steps that they come from have run.
 */
final class ShellHistory {
  private static final String FOLDER = "PWD";
  private static final Pattern ELSEWHERE = Pattern.compile("(?s)cd\\h+[/~].*");
  private static final Pattern LOADS = Pattern.compile("(?s)(?:source|\\.)\\h.*");
  private static final Pattern OPTION =
      Pattern.compile("(?:set\\h+[-+]a|umask\\h+\\d+|unset\\h[\\w\\h]+|deactivate)\\h*(?:#.*)?");
  private static final Pattern COMPUTED = Pattern.compile("\\$\\(|`|\\$\\{?(?:RANDOM|[$?!])");
  private static final Pattern ASSIGNS =
      Pattern.compile("(?:export\\h+)?(?:\\w+=[^\\s;&|]*+\\h*+)++|export(?:\\h+\\w+)++\\h*");

  private final List<Line> lines = new ArrayList<>();
  private final Set<String> exported = new HashSet<>();

  /** For each script, the statement of the document that has set each variable. */
  private final Map<String, String> statements = new HashMap<>();

  /**
   * A line to repeat.
   *
   * @param sets the variables, the function or the folder that it sets; empty if it is not known
   * @param step the script that has to have run
   */
  record Line(String text, Set<String> sets, String step) {}

  /** Keeps a command that only sets up the shell, and gives the same result each time. */
  boolean keep(String command, String step) {
    String code = ShellNames.outer(command).strip();
    Optional<String> function = ShellNames.function(command).filter(_ -> code.endsWith("}"));
    if (function.isPresent()) {
      return lines.add(new Line(command, Set.of(function.get()), step));
    }
    // A secret cannot come from a step that may be skipped, so a stored one is read again.
    boolean stored = SecretReads.in(command) && !command.contains("create");
    if ((COMPUTED.matcher(command).find() && !stored) || code.matches("(?s).*[\\n;&|].*")) {
      return false;
    }
    if (ASSIGNS.matcher(code).matches()) {
      exported.addAll(ShellNames.exportedBy(command));
      return lines.add(new Line(command, ShellNames.setBy(command), step));
    }
    if (code.matches("cd(?:\\h+(?!-).*)?")) {
      return lines.add(new Line(command, Set.of(FOLDER), step));
    }
    return (LOADS.matcher(code).matches() || OPTION.matcher(code).matches())
        && lines.add(new Line(command, Set.of(), step));
  }

  /** Keeps a variable whose value a script has computed. */
  void keep(String name, String value, boolean export, String step, String statement) {
    statements.put(step + name, statement);
    if (export) {
      exported.add(name);
    }
    lines.add(new Line(name + "=" + value, Set.of(name), step));
  }

  /** The statement that has computed a line's value; empty if the line can be typed again. */
  Optional<String> computedBy(Line line) {
    return line.sets().stream().findFirst().map(name -> statements.get(line.step() + name));
  }

  /** A person has typed a command, which may replace what scripts have set. */
  void forget(String command) {
    ShellNames.setBy(command).forEach(name -> lines.add(new Line("", Set.of(name), "")));
    if (Certainty.moves(command)) {
      lines.add(new Line("", Set.of(FOLDER), ""));
    }
  }

  /** The lines that a person's shell lacks for a command. */
  List<Line> lackedFor(String command) {
    Set<String> implied = new HashSet<>(exported);
    if (PortableCommands.is(command, false)) {
      implied.removeIf(PortableCommands.SETTINGS.asMatchPredicate().negate());
    } else if (!ELSEWHERE.matcher(command).matches()) {
      implied.add(FOLDER);
    }
    return neededBy(List.of(command), implied).stream()
        .filter(line ->
            lines.subList(lines.lastIndexOf(line), lines.size()).stream()
                .noneMatch(later -> later.text().isEmpty() && later.sets().equals(line.sets())))
        .toList();
  }

  boolean knows(String name) {
    return lines.reversed().stream()
        .filter(line -> line.sets().contains(name))
        .findFirst()
        .filter(line -> !line.text().isEmpty())
        .isPresent();
  }

  /** Whether a program or a kept line may read the variable. */
  boolean isRead(String name) {
    return exports(name)
        || lines.stream()
            .anyMatch(
                line -> line.sets().isEmpty() || ShellNames.readBy(line.text()).contains(name));
  }

  /** Removes a value that a script has computed only for itself. */
  void drop(String name, String step) {
    lines.removeIf(line -> line.step().equals(step) && line.sets().equals(Set.of(name)));
  }

  boolean exports(String name) {
    return exported.contains(name);
  }

  /** Whether a file has been read that may have set any variable. */
  boolean hasLoadedFile() {
    return lines.stream()
        .anyMatch(
            line -> LOADS.matcher(line.text()).matches() && !line.text().endsWith("activate"));
  }

  /** The lines that a script needs, in their order. */
  List<Line> neededBy(List<String> commands) {
    Set<String> implied = new HashSet<>(exported);
    if (!ELSEWHERE.matcher(commands.getFirst()).matches()) {
      implied.add(FOLDER);
    }
    return neededBy(commands, implied);
  }

  private List<Line> neededBy(List<String> commands, Set<String> implied) {
    Set<String> wanted = new HashSet<>();
    for (String command : commands.reversed()) {
      if (ASSIGNS.matcher(ShellNames.outer(command).strip()).matches() && command.contains("=")) {
        wanted.removeAll(ShellNames.setBy(command));
      }
      wanted.addAll(words(command));
    }
    wanted.addAll(implied);
    boolean all = lines.stream().anyMatch(line -> line.sets().isEmpty());
    List<Line> needed = new ArrayList<>();
    // A function reads its variables when it is called, and so needs later lines too.
    for (Line line : lines.reversed()) {
      if (ShellNames.function(line.text()).filter(wanted::contains).isPresent()) {
        wanted.addAll(words(line.text()));
      }
    }
    for (Line line : lines.reversed()) {
      if (wanted.removeAll(line.sets()) || all) {
        wanted.addAll(ShellNames.readBy(line.text()));
        if (line.text().matches("cd\\h+[^/~].*")) {
          wanted.add(FOLDER);
        } else if (line.text().startsWith("export") && !line.text().contains("=")) {
          wanted.addAll(line.sets());
        }
        needed.addFirst(line);
      }
    }
    needed.removeIf(line -> line.text().isEmpty());
    return needed;
  }

  /** The line that exports what these lines only assign, although it was exported before. */
  Optional<String> exportFor(List<Line> needed) {
    return needed.stream()
        .filter(line -> !line.text().startsWith("export"))
        .flatMap(line -> line.sets().stream().sorted())
        .filter(exported::contains)
        .distinct()
        .reduce((one, other) -> one + " " + other)
        .map(names -> "export " + names);
  }

  private static Set<String> words(String script) {
    Set<String> words = new HashSet<>(ShellNames.readBy(script));
    words.addAll(List.of(script.replaceAll("\\w+=", "").split("[^\\w-]+", -1)));
    return words;
  }
}
