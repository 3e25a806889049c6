package dev.tasuki.cli.local;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.run.GivenFiles;
import dev.tasuki.configuration.LocalConfiguration;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.runner.UserSshRunner;
import dev.tasuki.configuration.ssh.SshPins;
import dev.tasuki.configuration.ssh.UserSsh;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.plan.ChangeList;
import dev.tasuki.protocol.start.StartRules;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.RunbookFile;
import dev.tasuki.runbook.library.SingleFiles;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.pinned.GroupsNamed;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/** Checks the file, pins it and its target, shows the plan, and commits the run to its folder. */
record FirstStart(
    RunFileCommand command, RunReport report, RunFolder folder, LocalServices services) {

  SavedRun of(TypedProject project, RunFolders state) throws IOException, InterruptedException {
    Invocation invocation = project.invocation();
    Optional<FinishedRun> earlier = state.lastFinished(project);
    earlier.ifPresent(report::startsAnew);
    Terminal terminal = command.terminal();
    Optional<String> settings = command.found().map(Path::toString);
    TasukiConfiguration team =
        terminal.valid(LocalConfiguration.team(settings, terminal.environment()));
    RunbookFile file = RunbookFile.of(source(), team);
    refuseErrors(file.problems(), file.source());
    CheckedRunbook runbook =
        file.runbook()
            .orElseThrow(() ->
                new CliException(ExitCode.NO, command.text("local.no-runbook", command.file)));
    StartRules.checkReviewed(runbook.pin(), invocation.mode());
    GivenFiles given = new GivenFiles(command, invocation.files());
    SortedMap<String, Object> values = given.beside(invocation.parameters());
    var _ = ParameterValues.secretsIn(values, runbook.definition().parameters()).valid();
    // This spares a start in vain. Defaults that depend on the target are left to the starter.
    if (runbook.variants().size() == 1) {
      var _ = ParameterValues.check(runbook.definition(), values).valid();
    }
    PinnedTarget target = new TargetChoice(command, team, settings).of(runbook);
    SavedRun run =
        new SavedRun(
            SavedRun.FORMAT,
            invocation,
            terminal.clock().instant(),
            terminal.loginName(),
            settings,
            Path.of("").toAbsolutePath().toString(),
            RunbookFile.idsOf(runbook.pin()),
            List.copyOf(GroupsNamed.in(runbook.pin())),
            Json.digest(file.copy()),
            target,
            new StartRequest(
                runbook.definition().id(),
                target.name(),
                values,
                Optional.of(invocation.mode().word()),
                command.reply.reason,
                Optional.empty()),
            Optional.of(project.marks()),
            Optional.of(SavedEnvironment.of(LocalScripts.of(runbook, team))));
    List<SavedRun> beside = state.beside(run);
    folder.copyIn(file.copy());
    if (!team.runners().containsKey(UserSshRunner.NAME)
        && RunnerCalls.of(runbook.pin()).stream()
            .anyMatch(call -> call.runner().equals(UserSshRunner.NAME))) {
      SshPins.of(new UserSsh(terminal.environment())).write(folder.scriptState());
    }
    TasukiConfiguration local = services.launch(run, false);
    refuseErrors(
        SingleFiles.check(List.of(file.source()), local.runbooks(), Optional.of(local)),
        file.source());
    PlanAnswer plan =
        services.askEarly(api -> {
          given.upload(api);
          return api.post("plans", run.start(), PlanAnswer.class).value();
        });
    report.plan(run, plan, beside, slackActions(runbook));
    services.awaitReady();
    if (terminal.interactive()) {
      // The plan may have pushed the first notice off the screen.
      earlier.ifPresent(report::startsAnew);
    }
    if (invocation.executes() && terminal.interactive() && changesWithoutGate(plan)) {
      command.confirm(command.yes, "local.confirm");
    }
    SavedRun shown =
        run.showing(plan).withVariables(terminal.environment(), folder.environmentKey());
    state.commit(folder, shown);
    return shown;
  }

  private SourceText source() {
    if (!Files.isRegularFile(command.file)) {
      throw command.wrongUsage("local.no-file", TerminalText.line(command.file.toString()));
    }
    Problems problems = new Problems();
    Optional<SourceText> source = SourceText.read(command.file, problems);
    refuseErrors(problems.sorted(), new SourceText(command.file.toString(), ""));
    return source.orElseThrow();
  }

  private void refuseErrors(List<Problem> problems, SourceText source) {
    List<Problem> errors =
        problems.stream().filter(one -> one.severity() == Severity.ERROR).toList();
    if (!errors.isEmpty()) {
      String shown =
          ProblemRenderer.text(errors, new SourceTexts(List.of(source)), command.language());
      throw new CliException(
          ExitCode.NO, command.text("local.errors", command.file) + "\n" + shown.stripTrailing());
    }
  }

  private static List<String> slackActions(CheckedRunbook runbook) {
    return runbook.calls().stream()
        .filter(
            call -> call.permissions().stream().anyMatch(Permission.SlackScope.class::isInstance))
        .map(ContractFacts::action)
        .distinct()
        .toList();
  }

  /** A child runbook may begin with such a change too. */
  private static boolean changesWithoutGate(PlanAnswer plan) {
    return plan.changes().stream().anyMatch(change -> !change.ruledOut() && change.gate().isEmpty())
        || !ChangeList.of(plan.changes(), plan.steps(), Locale.ENGLISH).runbooks().isEmpty();
  }
}
