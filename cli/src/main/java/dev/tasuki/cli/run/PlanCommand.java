package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartRequest;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;

@Command(
    name = "plan",
    description = "Shows a run's steps, approvers and rollback. Starts nothing.")
public final class PlanCommand extends NewRunCommand {

  @Override
  public ExitCode execute() {
    Api.Reply<PlanAnswer> reply =
        api()
            .post(
                "plans",
                new StartRequest(
                    runbook,
                    Optional.ofNullable(target),
                    new TreeMap<>(parameters),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()),
                PlanAnswer.class);
    return print(reply, new PlanText(messages(), terminal().color())::whole);
  }
}
