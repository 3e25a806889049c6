package dev.tasuki.cli.oncall;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.oncall.ShiftRequest;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(
    name = "give-back",
    description =
        "Gives back the shifts that you took over. A leader who took none gives back all.")
final class GiveBackShiftCommand extends ShiftCommand {
  @Override
  public ExitCode execute() {
    return send(ShiftRequest.GIVE_BACK, Optional.empty(), Optional.empty());
  }
}
