package dev.tasuki.cli.run;

import dev.tasuki.runs.signed.Verdict;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "deny", description = "Shows an approval request and denies it.")
public final class DenyCommand extends DecisionCommand {
  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      required = true,
      description = "The reason, recorded with the run.")
  String reason = "";

  @Override
  Verdict verdict() {
    return Verdict.DENY;
  }

  @Override
  String reason() {
    return reason;
  }
}
