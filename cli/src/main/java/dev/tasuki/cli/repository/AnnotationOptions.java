package dev.tasuki.cli.repository;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code tasuki check} shows its problems on a pull request. */
public final class AnnotationOptions {
  @Option(
      names = "--annotate",
      description = "Also prints each problem as an annotation of GitHub Actions.")
  boolean annotate;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Writes the problems into this file, as a Code Quality report of GitLab.")
  @Nullable Path report;

  public void write(List<Problem> problems, TerminalCommand command) {
    Terminal terminal = command.terminal();
    String checkout =
        terminal
            .variable("GITHUB_WORKSPACE")
            .or(() -> terminal.variable("CI_PROJECT_DIR"))
            .orElse(Path.of("").toAbsolutePath().toString());
    Annotations annotations = new Annotations(problems, checkout, command.language());
    if (annotate) {
      terminal.print(annotations.github());
    }
    if (report != null) {
      try {
        Files.createDirectories(report.toAbsolutePath().resolveSibling(""));
        Files.writeString(report, annotations.gitlab());
      } catch (IOException e) {
        throw new CliException(
            ExitCode.NO, command.text("repository.report.failed", report, CauseText.ofFile(e)), e);
      }
    }
  }
}
