package dev.tasuki.cli.local;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ShellWord;
import dev.tasuki.configuration.ssh.SshHop;
import dev.tasuki.configuration.ssh.SshPins;
import dev.tasuki.configuration.ssh.UserSsh;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Asks before a run goes on in another project, with other variables or on other hosts. The option
 * that answers takes names and no digest, because a rotating token has another value in the job
 * that answers.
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
  void confirm(SavedRun run, TypedProject project, String key, Path scriptState) {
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
    Optional<SshPins> hosts = SshPins.read(scriptState).map(this::compareSsh);
    if (names.isEmpty()) {
      return;
    }
    report.differences(run, differences);
    if (!command.accepted.containsAll(names) && !isAcceptedInTerminal()) {
      throw new CliException(
          ExitCode.NO,
          command.text("local.differs.refused", ShellWord.of(String.join(",", names))));
    }
    hosts.ifPresent(accepted -> accepted.write(scriptState));
  }

  /** Notes what differs, and returns the pins with which the run would go on. */
  private SshPins compareSsh(SshPins saved) {
    UserSsh ssh = new UserSsh(command.terminal().environment());
    SshPins pins = new SshPins(ssh.digest(), saved.hosts(), saved.scripts());
    if (!pins.configuration().equals(saved.configuration())) {
      names.add("ssh-config");
      differences.add(Text.of("local.differs.ssh-config"));
    }
    for (Map.Entry<String, SshHop> used : new TreeMap<>(saved.hosts()).entrySet()) {
      SshHop now = ssh.resolve(used.getKey());
      if (!now.way().equals(used.getValue().way())) {
        names.add("ssh:" + used.getKey());
        differences.add(
            Text.of(
                "local.differs.ssh-host",
                used.getKey(),
                TerminalText.line(now.way()),
                TerminalText.line(used.getValue().way())));
        pins = pins.withHost(used.getKey(), now);
      }
    }
    return pins;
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
