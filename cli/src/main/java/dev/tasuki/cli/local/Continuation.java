package dev.tasuki.cli.local;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.configuration.LocalConfiguration;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.local.AwsCaller;
import dev.tasuki.runbook.library.RunbookFile;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Takes an unfinished run up again, with its pinned definition and target. */
record Continuation(
    RunFileCommand command, RunReport report, RunFolder folder, LocalServices services) {

  SavedRun of(Invocation invocation) throws IOException, InterruptedException {
    SavedRun saved = folder.saved();
    SavedRun run =
        saved.invocation().file().equals(invocation.file())
            ? saved
            : saved.movedTo(Path.of("").toAbsolutePath(), command.found());
    TasukiConfiguration team =
        command
            .terminal()
            .valid(LocalConfiguration.team(run.settings(), command.terminal().environment()));
    checkAccount(run);
    if (folder.runId().isPresent() && !Files.exists(folder.resolve(LocalServices.DATABASE))) {
      throw new CliException(ExitCode.NO, command.text("local.no-database", folder.path()));
    }
    var _ = services.launch(run, command.reply.abort.isPresent());
    report.continuing(run, wasEdited(run, team));
    services.awaitReady();
    return run;
  }

  private void checkAccount(SavedRun run) throws IOException, InterruptedException {
    PinnedTarget target = run.target();
    if (target.account().isEmpty()) {
      return;
    }
    AwsCaller caller =
        UserAws.caller(command, target.awsVariables(), target.namedProfile(), run.settings());
    if (!caller.account().equals(target.account().get().id())) {
      throw new CliException(
          ExitCode.NO,
          command.text(
              "local.aws.other", TerminalText.line(caller.arn()), target.account().get().id()));
    }
  }

  /** A file that is gone or cannot be read counts as edited. */
  private boolean wasEdited(SavedRun run, TasukiConfiguration team) {
    return SourceText.read(command.file, new Problems())
        .map(source -> !Json.digest(RunbookFile.of(source, team).copy()).equals(run.sources()))
        .orElse(true);
  }
}
