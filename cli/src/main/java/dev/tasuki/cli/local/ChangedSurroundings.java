package dev.tasuki.cli.local;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Asks before a run goes on in another project or with other variables. The option that answers
 * takes names and no digest, because a rotating token has another value in the job that answers.
 */
final class ChangedSurroundings {
  private static final String PROJECT = "project";

  private final RunFileCommand command;
  private final RunReport report;
  private final List<Text> differences = new ArrayList<>();
  private final List<String> names = new ArrayList<>();

  ChangedSurroundings(RunFileCommand command, RunReport report) {
    this.command = command;
    this.report = report;
  }

  /** Returns only if nothing differs, or the user accepts all that does. */
  void confirm(SavedRun run, TypedProject project, String key) {
    differences.addAll(project.doubts(run));
    if (!differences.isEmpty()) {
      names.add(PROJECT);
    }
    if (run.environment().isPresent()) {
      String directory = project.adopt(run).directory();
      SavedEnvironment.Difference variables =
          run.environment()
              .get()
              .compare(
                  command.terminal().environment(),
                  run.target(),
                  key,
                  value -> value.replace(directory, run.directory()));
      add("local.differs.changed", variables.changed());
      add("local.differs.added", variables.added());
      add("local.differs.removed", variables.removed());
    }
    if (names.isEmpty()) {
      return;
    }
    report.differences(run, differences);
    if (!command.accepted.containsAll(names) && !isAcceptedInTerminal()) {
      throw new CliException(
          ExitCode.NO,
          command.text("local.differs.refused", Invocation.quoted(String.join(",", names))));
    }
  }

  private boolean isAcceptedInTerminal() {
    return command.terminal().interactive()
        && new Prompts(report.screen()).agrees("local.ask.differences");
  }

  private void add(String key, List<String> variables) {
    if (!variables.isEmpty()) {
      names.addAll(variables);
      differences.add(
          Text.of(
              key, variables.stream().map(TerminalText::line).collect(Collectors.joining(", "))));
    }
  }
}
