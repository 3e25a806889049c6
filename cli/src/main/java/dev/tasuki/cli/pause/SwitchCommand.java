package dev.tasuki.cli.pause;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.protocol.command.UserCommand;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Pauses or resumes a run, a target or everything. */
abstract class SwitchCommand extends ServerCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "RUN",
      description = "Id of the run, or the first characters of its last part.")
  @Nullable String run;

  @Option(
      names = "--target",
      paramLabel = "T",
      description = "Every change on this cluster or account.")
  @Nullable String target;

  @Option(
      names = "--all",
      description = "Every change (the kill switch). Resuming needs two users.")
  boolean all;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "The reason, recorded with the pause or resume.")
  String reason = "";

  abstract UserCommand command();

  Optional<Long> failover() {
    return Optional.empty();
  }

  /** When the pause began that the user means to end. */
  Optional<Instant> since() {
    return Optional.empty();
  }

  @Override
  public ExitCode execute() {
    int named = (run == null ? 0 : 1) + (target == null ? 0 : 1) + (all ? 1 : 0);
    if (named != (failover().isPresent() ? 0 : 1)) {
      throw wrongUsage("cli.switch.one");
    }
    checkReason(command(), reason);
    return order(
        api(),
        "switches",
        new SwitchRequest(
            command().words(),
            Optional.ofNullable(run),
            Optional.ofNullable(target),
            all,
            reason,
            UUID.randomUUID().toString(),
            failover(),
            since()));
  }
}
