package dev.tasuki.cli.oncall;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.protocol.oncall.ShiftRequest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends an order about a shift, and shows the schedule afterwards. */
abstract class ShiftCommand extends ServerCommand {
  @Parameters(paramLabel = "SCHEDULE", description = "The on-call schedule, such as incident.")
  String schedule = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "The reason, for the journal.")
  String reason = "";

  final ExitCode send(String action, Optional<Instant> from, Optional<Instant> until) {
    ShiftRequest request =
        new ShiftRequest(action, schedule, from, until, reason, UUID.randomUUID().toString());
    return print(
        api().post("on-call", request, OnCallView.class),
        view -> OnCallCommand.told(List.of(view), terminal()));
  }
}
