package dev.tasuki.cli.local;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What tells a project from another that has the same runbook, wherever it is checked out.
 *
 * @param repository the digest of Git's origin and the file's path in it, if there is one
 * @param settings the digest of the text of its tasuki.yml, if there is one
 */
record ProjectMarks(Optional<String> repository, Optional<String> settings) {
  private static final Pattern ORIGIN =
      Pattern.compile("\\[remote \"origin\"][^\\[]*?\\surl\\s*=\\s*(\\S+)");

  static ProjectMarks of(Path file, Optional<Path> settings) throws IOException {
    return new ProjectMarks(
        repository(file.toAbsolutePath().normalize()),
        settings
            .flatMap(it -> SourceText.read(it, new Problems()))
            .map(it -> Json.digestOfText(it.content())));
  }

  boolean isSameRepository(ProjectMarks other) {
    return repository.isPresent() && repository.equals(other.repository);
  }

  boolean isOtherRepository(ProjectMarks other) {
    return repository.isPresent() && other.repository.isPresent() && !isSameRepository(other);
  }

  private static Optional<String> repository(Path file) throws IOException {
    Path root = file.getParent();
    while (root != null && !Files.exists(root.resolve(".git"))) {
      root = root.getParent();
    }
    if (root == null || !Files.isReadable(root.resolve(".git/config"))) {
      return Optional.empty();
    }
    Matcher origin =
        ORIGIN.matcher(Files.readString(root.resolve(".git/config"), StandardCharsets.ISO_8859_1));
    if (!origin.find()) {
      return Optional.empty();
    }
    // The same over SSH and HTTPS, and without the token of a CI job.
    String address =
        origin.group(1).replaceAll("^(\\w+://)?([^/]*@)?|(\\.git)?/?$", "").replace(':', '/');
    return Optional.of(Json.digest(List.of(address, root.relativize(file).toString())));
  }
}
