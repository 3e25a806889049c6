package dev.tasuki.cli.plugin;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.cli.ChildJvm;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes the project of {@code tasuki new action}: {@code examples/plugin} under another name. */
public final class PluginProject {
  private static final String WORD = "[a-z][a-z0-9]*(?:-[a-z0-9]+)*";
  private static final Pattern NAME = Pattern.compile("(" + WORD + ")(?:\\." + WORD + ")*");
  private static final int LONGEST_NAME = 50;
  private static final List<String> RESERVED = List.of("tasuki", "folder");

  /** The example uses this word only as the plug-in's name. The group matches its change. */
  private static final Pattern EXAMPLE_NAME = Pattern.compile("\\bflags(\\.set)?\\b");

  /** Whatever else is in the example's folder was left by somebody who built or ran it there. */
  private static final List<String> PARTS = List.of("pom.xml", "tasuki.yml", "runbooks", "src");

  private final TerminalCommand command;
  private final String plugin;
  private final String change;

  /** Takes the name of the plug-in, such as {@code billing}, or the whole name of its change. */
  public PluginProject(TerminalCommand command, String name) {
    Matcher parts = NAME.matcher(name);
    if (name.length() > LONGEST_NAME || !parts.matches()) {
      throw command.wrongUsage("cli.new.action.name", TerminalText.line(name), LONGEST_NAME);
    }
    this.command = command;
    this.plugin = parts.group(1);
    if (isTaken(plugin)) {
      throw command.wrongUsage("cli.new.action.taken", plugin);
    }
    boolean namesTheChange = !List.of(plugin, plugin + ".get", plugin + ".restore").contains(name);
    this.change = namesTheChange ? name : plugin + ".set";
  }

  private static boolean isTaken(String plugin) {
    return RESERVED.contains(plugin)
        || StandardCatalogue.get().all().stream()
            .anyMatch(action -> action.name().startsWith(plugin + "."));
  }

  /** Writes a folder with the plug-in's name, and says what to do next. */
  public void writeBelow(Path parent) {
    Path project = parent.resolve(plugin);
    try {
      if (Files.exists(project, LinkOption.NOFOLLOW_LINKS) && !isEmptyFolder(project)) {
        throw new CliException(ExitCode.NO, command.text("cli.new.exists", project));
      }
      for (Map.Entry<String, String> file : files().entrySet()) {
        Path path = project.resolve(file.getKey());
        Files.createDirectories(path.resolveSibling(""));
        Files.writeString(path, file.getValue(), StandardOpenOption.CREATE_NEW);
      }
    } catch (IOException e) {
      String cause = CauseText.ofFile(e).in(command.language());
      throw new CliException(
          ExitCode.NO,
          command.text("cli.new.action.failed", String.valueOf(e.getMessage()), cause),
          e);
    }
    command.terminal().print(command.text("cli.new.action.done", project, plugin, change) + "\n");
  }

  private Map<String, String> files() throws IOException {
    Path home = new ChildJvm(command.terminal(), command.language()).installation().home();
    Path example = home.resolve("examples/plugin");
    Map<String, String> files = new TreeMap<>(Map.of(".gitignore", "target/\n"));
    for (String part : PARTS) {
      try (Stream<Path> below = Files.walk(example.resolve(part))) {
        for (Path file : below.filter(PluginProject::isSource).toList()) {
          // The small archive gives its runbooks this ending.
          String name = example.relativize(file).toString().replaceFirst("\\.template$", "");
          files.put(renamed(name), renamed(Files.readString(file)));
        }
      }
    }
    return files;
  }

  private String renamed(String text) {
    return EXAMPLE_NAME.matcher(text).replaceAll(name -> name.group(1) == null ? plugin : change);
  }

  private static boolean isSource(Path file) {
    return Files.isRegularFile(file) && !String.valueOf(file.getFileName()).startsWith(".");
  }

  private static boolean isEmptyFolder(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return false;
    }
    try (Stream<Path> entries = Files.list(path)) {
      return entries.findAny().isEmpty();
    }
  }
}
