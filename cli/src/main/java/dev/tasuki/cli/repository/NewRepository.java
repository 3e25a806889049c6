package dev.tasuki.cli.repository;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.schema.LanguageSchema;
import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes the files of {@code tasuki new --repository}. */
public record NewRepository(TerminalCommand command) {
  private static final String SETTINGS = "tasuki.yml";

  /** The resources of the folder {@code template}, in which no name begins with a dot. */
  private static final List<String> FILES =
      List.of(
          ".gitattributes",
          ".github/workflows/runbooks.yml",
          ".gitignore",
          ".gitlab-ci.yml",
          ".vscode/extensions.json",
          ".vscode/settings.json",
          "ci/install-tasuki.sh",
          "runbooks/free-disk.test.yaml",
          "runbooks/free-disk.yaml",
          "runbooks/scripts/prune-logs.sh",
          SETTINGS);

  /**
   * Writes nothing if any of the files exists. The folder may have others, such as {@code .git}.
   */
  public void writeInto(Path folder) {
    Map<String, String> files = files(folder);
    List<String> taken =
        files.keySet().stream()
            .flatMap(name -> obstacle(folder, name).stream())
            .distinct()
            .toList();
    if (!taken.isEmpty()) {
      throw new CliException(
          ExitCode.NO, command.text("repository.exists", folder, String.join(", ", taken)));
    }
    try {
      for (Map.Entry<String, String> file : files.entrySet()) {
        Path path = folder.resolve(file.getKey()).toAbsolutePath();
        Files.createDirectories(path.resolveSibling(""));
        Files.writeString(path, file.getValue(), StandardOpenOption.CREATE_NEW);
      }
    } catch (IOException e) {
      String cause = CauseText.ofFile(e).in(command.language());
      throw new CliException(
          ExitCode.NO, command.text("repository.failed", String.valueOf(e.getMessage()), cause), e);
    }
    command.terminal().print(command.text("repository.done", folder) + "\n");
  }

  /** The file itself, or a file that stands where one of its folders belongs. */
  private static Optional<String> obstacle(Path folder, String name) {
    for (Path part = Path.of(name); part != null; part = part.getParent()) {
      Path path = folder.resolve(part);
      if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)
          && (part.equals(Path.of(name)) || !Files.isDirectory(path))) {
        return Optional.of(part.toString());
      }
    }
    return Optional.empty();
  }

  private Map<String, String> files(Path folder) {
    Map<String, String> files = new TreeMap<>();
    FILES.forEach(name -> files.put(name, template(name.replaceFirst("^\\.", ""))));
    boolean japanese = command.language().equals(Locale.JAPANESE);
    files.put("README.md", template(japanese ? "README.ja.md" : "README.md"));
    var settings =
        ConfigurationReader.read(
            folder.resolve(SETTINGS), template(SETTINGS), new TreeMap<>(), _ -> {});
    files.put(
        "runbook.schema.json", LanguageSchema.write(Library.catalogueOf(settings.configuration())));
    return files;
  }

  private static String template(String name) {
    return ResourceText.of(NewRepository.class, "template/" + name)
        .replace("@VERSION@", Release.VERSION);
  }
}
