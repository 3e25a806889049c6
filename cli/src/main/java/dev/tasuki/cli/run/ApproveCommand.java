package dev.tasuki.cli.run;

import dev.tasuki.runs.signed.Verdict;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "approve", description = "Shows an approval request and approves it.")
public final class ApproveCommand extends DecisionCommand {
  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "The reason, recorded with the run.")
  String reason = "";

  @Option(
      names = "--confirm",
      paramLabel = "NAME",
      description =
          "Name of the target, or of a runbook that has none. Required without a terminal if the change cannot be undone.")
  String confirm = "";

  @Option(
      names = "--break-glass",
      description = "Approves alone, with a reason. Another user is paged to review it.")
  boolean breakGlass;

  @Override
  String typed() {
    return confirm;
  }

  @Override
  boolean breakGlass() {
    return breakGlass;
  }

  @Override
  Verdict verdict() {
    return Verdict.APPROVE;
  }

  @Override
  String reason() {
    return reason;
  }
}
