package dev.tasuki.cli.pause;

import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.values.type.MomentText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "declare", description = "Declares a change freeze.")
final class FreezeDeclareCommand extends FreezeOrder {
  @Option(
      names = "--target",
      paramLabel = "T",
      description =
          "A cluster or account. Repeatable. With no target or environment, everything is frozen.")
  List<String> targets = new ArrayList<>();

  @Option(names = "--environment", paramLabel = "E", description = "An environment. Repeatable.")
  List<String> environments = new ArrayList<>();

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "End time, such as 2026-11-22T09:00:00Z. Default: until it is lifted.")
  @Nullable String until;

  @Option(
      names = "--approver",
      paramLabel = "GROUP",
      description = "A group that may let a held step pass. Repeatable.")
  List<String> approvers = new ArrayList<>();

  @Override
  FreezeRequest order() {
    checkReason(UserCommand.DECLARE_FREEZE, reason);
    return new FreezeRequest(
        "declare",
        name,
        targets,
        environments,
        Optional.ofNullable(until).map(this::moment),
        approvers,
        reason,
        UUID.randomUUID().toString());
  }

  private Instant moment(String written) {
    return MomentText.parse(written).orElseThrow(() -> wrongUsage("cli.freezes.until", written));
  }
}
