package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.api.failure.FixAnswer;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StartCommandLine;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "fix",
    description = {
      "Starts the fix that a run has proposed.",
      "It goes straight to its approval request, which shows the finding."
    })
public final class FixCommand extends OneRunCommand {
  @Option(
      names = "--number",
      paramLabel = "N",
      description = "Which of several fixes, as tasuki show lists them. Default: 0, the first.")
  int number;

  @Option(names = "--watch", description = "Shows the run until it ends.")
  boolean watch;

  @Override
  public ExitCode execute() {
    Api api = api();
    Api.Reply<FixAnswer> reply =
        api.post("runs/" + Api.encoded(run) + "/fixes/" + number, Map.of(), FixAnswer.class);
    Optional<StartAnswer> started = reply.value().started();
    if (started.isEmpty()) {
      print(reply, answer -> terminal().fitted(notStarted(page(api).view(), answer.request())));
      return ExitCode.NO;
    }
    print(
        reply, _ -> terminal().fitted(StartCommand.told(started.get(), Mode.EXECUTE.word(), this)));
    return watch
        ? new RunWatch(api, terminal(), output, language(), false).afterStart(started.get().id())
        : ExitCode.DONE;
  }

  private String notStarted(RunView found, StartRequest request) {
    String command =
        StartCommandLine.of(
                request.runbook(),
                found.target(),
                request.parameters(),
                request.reason().orElse(""))
            + request.incident().map(id -> " --incident " + StartCommandLine.quoted(id)).orElse("")
            + (request.drill().orElse(false) ? " --drill" : "");
    return text(found.start().agent().isPresent() ? "cli.fix.of-agent" : "cli.fix.needs-plan")
        + "\n"
        + text("cli.fix.plan")
        + "\n  "
        + command
        + "\n";
  }
}
