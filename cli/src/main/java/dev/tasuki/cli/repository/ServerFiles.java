package dev.tasuki.cli.repository;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.systems.FollowedBranch;
import dev.tasuki.runbook.library.Acceptance;
import dev.tasuki.runbook.library.BranchFiles;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files that a starter with this tasuki.yml would load.
 *
 * @param root the folder that relative names of files begin in
 */
public record ServerFiles(RunbookFiles files, Path root, TasukiConfiguration configuration) {
  /** Empty if the starter follows a branch of which there is no checkout here. */
  public static Optional<ServerFiles> read(Path file, TasukiConfiguration configuration)
      throws IOException {
    if (configuration.branch().isEmpty()) {
      return Optional.of(new ServerFiles(onDisk(configuration), Path.of(""), configuration));
    }
    Optional<Path> root = checkout(file, configuration.branch().get());
    return root.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ServerFiles(
                BranchFiles.ofCheckout(root.get(), configuration), root.get(), configuration));
  }

  private static RunbookFiles onDisk(TasukiConfiguration configuration) {
    try {
      return RunbookFiles.read(configuration);
    } catch (RunbookException refused) {
      Problems problems = new Problems();
      Path bundle = configuration.bundle().orElseThrow(() -> refused);
      problems.error(refused.error(), Place.ofFile(bundle.toString()), refused.text());
      return RunbookFiles.of(List.of(), problems);
    }
  }

  /** The repository that tasuki.yml or the current folder is in, or else tasuki.yml's folder. */
  private static Optional<Path> checkout(Path file, FollowedBranch branch) {
    Path beside = file.toAbsolutePath().normalize().resolveSibling("");
    Optional<Path> own = repositoryAround(beside);
    return Stream.of(own, Optional.of(beside), repositoryAround(Path.of("").toAbsolutePath()))
        .flatMap(Optional::stream)
        .filter(root -> branch.paths().stream().map(root::resolve).anyMatch(Files::exists))
        .findFirst()
        .or(() -> own.filter(beside::equals));
  }

  private static Optional<Path> repositoryAround(Path folder) {
    for (Path at = folder; at != null; at = at.getParent()) {
      if (Files.exists(at.resolve(".git"))) {
        return Optional.of(at);
      }
    }
    return Optional.empty();
  }

  /** Why the starter would refuse them, and the shipped runbooks that they would break. */
  public List<Problem> refusals() {
    if (files.sources().isEmpty()) {
      return files.problems();
    }
    Acceptance acceptance = Acceptance.of(files, configuration);
    Optional<Text> replaced = Optional.of(Text.of("shipped.replaced"));
    return Stream.concat(
            acceptance.errors().stream(),
            acceptance.library().problems().stream()
                .filter(problem -> problem.hintText().equals(replaced)))
        .toList();
  }
}
