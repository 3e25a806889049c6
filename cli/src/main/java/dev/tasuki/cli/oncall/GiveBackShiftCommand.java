package dev.tasuki.cli.oncall;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.oncall.ShiftRequest;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(
    name = "give-back",
    description = "Ends your takeovers; a leader who has none ends everybody's.")
final class GiveBackShiftCommand extends ShiftCommand {
  @Override
  public ExitCode execute() {
    return send(ShiftRequest.GIVE_BACK, Optional.empty(), Optional.empty());
  }
}
