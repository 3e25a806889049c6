package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartRequest;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "plan",
    description = "Shows a run's changes, approvers and rollback. Starts nothing.")
public final class PlanCommand extends NewRunCommand {

  @Option(names = "--details", description = "Also lists every step, with its expressions.")
  boolean details;

  @Override
  public ExitCode execute() {
    Api api = api();
    Api.Reply<PlanAnswer> reply =
        api.post(
            "plans",
            new StartRequest(
                runbook,
                Optional.ofNullable(target),
                uploaded(api),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()),
            PlanAnswer.class);
    PlanText text = new PlanText(language(), terminal().color());
    return print(reply, plan -> terminal().fitted(details ? text.whole(plan) : text.of(plan)));
  }
}
