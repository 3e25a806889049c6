package dev.tasuki.cli.meaning;

import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the checked definitions at a Git revision with those of the working tree. Each side is
 * checked with its own tasuki.yml.
 *
 * @param settings the tasuki.yml of the working tree
 * @param folder with the runbooks; absent for those that tasuki.yml names
 */
public record RevisionComparison(
    TerminalCommand command, Optional<Path> settings, Optional<Path> folder) {
  public ChangeReport with(String revision) throws IOException {
    Optional<Loaded> loaded = settings.map(this::read);
    if (loaded.isPresent() && loaded.get().configuration().isEmpty()) {
      throw command.wrongUsage(
          "meaning.tree.errors", "\n" + loaded.get().text(command.language()).stripTrailing());
    }
    try (GitBase base = new GitBase(start(loaded), command.language())) {
      Path root = base.root();
      Optional<String> commit = base.checkOut(revision);
      Version after = workingTree(new TreeFiles(command, root, root), loaded);
      List<MeaningChange> changes = new ArrayList<>();
      TreeFiles earlier = new TreeFiles(command, root, base.tree());
      Version before = base(earlier, loaded, changes);
      Optional<Path> bundle = after.configuration().flatMap(TasukiConfiguration::bundle);
      if (bundle.isPresent() && earlier.differsAt(bundle.get())) {
        changes.add(
            MeaningChange.general(
                ChangeKind.NOT_COMPARED, Text.of("meaning.bundle.changed"), List.of()));
      }
      changes.addAll(new LibraryChanges(before, after, command.language()).changes());
      changes.addAll(SettingChanges.between(before, after));
      return new ChangeReport(revision, commit, changes, command.language());
    }
  }

  /** The nearest tasuki.yml in or above a folder, within its repository. */
  public static Optional<Path> settingsAround(Path folder) {
    for (Path at = folder.toAbsolutePath().normalize(); at != null; at = at.getParent()) {
      if (Files.exists(at.resolve("tasuki.yml"))) {
        return Optional.of(at.resolve("tasuki.yml"));
      }
      if (Files.exists(at.resolve(".git"))) {
        break;
      }
    }
    return Optional.empty();
  }

  /** A folder of the repository. A followed branch's tasuki.yml may lie outside its checkout. */
  private Path start(Optional<Loaded> loaded) {
    return folder
        .or(() ->
            loaded
                .flatMap(Loaded::configuration)
                .flatMap(it -> it.runbooks().stream().filter(Files::isDirectory).findFirst()))
        .orElse(Path.of(""))
        .toAbsolutePath();
  }

  private Version workingTree(TreeFiles tree, Optional<Loaded> loaded) throws IOException {
    Version version =
        Version.of(
            tree.read(folder, loaded.flatMap(Loaded::configuration)),
            loaded,
            loaded.map(Version::settingsOf).orElse(Map.of()));
    if (!version.errors().isEmpty()) {
      throw command.wrongUsage(
          "meaning.tree.errors",
          "\n"
              + ProblemRenderer.text(
                      version.errors(), version.library().sources(), command.language())
                  .stripTrailing());
    }
    return version;
  }

  /** Adds to the changes whatever keeps the base from being compared in full. */
  private Version base(TreeFiles tree, Optional<Loaded> present, List<MeaningChange> changes)
      throws IOException {
    Optional<Loaded> loaded = present;
    Optional<Path> file = settings.isEmpty() ? Optional.empty() : tree.counterpart(settings.get());
    if (file.isPresent() && !Files.exists(file.get())) {
      changes.add(
          MeaningChange.general(ChangeKind.SETTING, Text.of("meaning.setting.new"), List.of()));
    } else if (file.isPresent()) {
      Loaded earlier = read(file.get());
      if (earlier.configuration().isPresent()) {
        loaded = Optional.of(earlier);
        tree.lendPlugins(earlier.configuration().get());
      } else {
        changes.add(
            MeaningChange.general(
                ChangeKind.NOT_COMPARED,
                Text.of("meaning.base.settings"),
                lines(earlier.problems(), tree)));
      }
    }
    Version version =
        Version.of(
            tree.read(folder, loaded.flatMap(Loaded::configuration)),
            loaded,
            loaded.map(Version::settingsOf).orElse(Map.of()));
    // Today's tasuki.yml may well name runbooks that the base lacks.
    List<Problem> errors =
        version.errors().stream()
            .filter(error ->
                present
                    .flatMap(Loaded::source)
                    .filter(it -> it.file().equals(error.place().file()))
                    .isEmpty())
            .toList();
    if (!errors.isEmpty()) {
      changes.add(
          MeaningChange.general(
              ChangeKind.NOT_COMPARED, Text.of("meaning.base.errors"), lines(errors, tree)));
    }
    return version;
  }

  private List<String> lines(List<Problem> problems, TreeFiles tree) {
    return problems.stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .map(it ->
            "%s:%d: %s"
                .formatted(it.place().file(), it.place().line(), it.text().in(command.language())))
        .map(line -> line.replace(tree.tree() + "/", ""))
        .toList();
  }

  private Loaded read(Path file) {
    return ConfigurationReader.read(file, command.terminal().environment());
  }
}
