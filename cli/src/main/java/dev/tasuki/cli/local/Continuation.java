package dev.tasuki.cli.local;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.configuration.local.AwsCaller;
import dev.tasuki.runs.terminal.TerminalText;
import java.io.IOException;
import java.nio.file.Files;

/** Takes an unfinished run up again, with its pinned definition and target. */
record Continuation(
    RunFileCommand command, RunReport report, RunFolder folder, LocalServices services) {

  SavedRun of(TypedProject project) throws IOException, InterruptedException {
    SavedRun saved = folder.saved();
    if (folder.runId().isPresent() && !Files.exists(folder.resolve(LocalServices.DATABASE))) {
      throw new CliException(ExitCode.NO, command.text("local.no-database", folder.path()));
    }
    String key = folder.environmentKey();
    // This comes before the worker exists, which would take the run up at once.
    new ChangedSurroundings(command, report).confirm(saved, project, key, folder.scriptState());
    SavedRun run = project.adopt(saved).withVariables(command.terminal().environment(), key);
    boolean edited = project.wasEdited(run, run.settings());
    checkAccount(run);
    if (!run.equals(saved)) {
      folder.save(run);
    }
    var _ = services.launch(run, command.reply.abort.isPresent());
    report.continuing(run, edited);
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
}
