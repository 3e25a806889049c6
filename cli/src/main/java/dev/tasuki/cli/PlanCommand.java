package dev.tasuki.cli;

import dev.tasuki.api.PlanAnswer;
import dev.tasuki.api.StartRequest;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;

@Command(
    name = "plan",
    description = "Shows a run's steps, approvers and rollback. Starts nothing.")
final class PlanCommand extends NewRunCommand {

  @Override
  ExitCode execute() {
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
    terminal()
        .print(
            output == Output.json
                ? reply.json() + "\n"
                : new PlanText(messages(), terminal().color()).whole(reply.value()));
    return ExitCode.DONE;
  }
}
