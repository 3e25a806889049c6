package dev.tasuki.cli.pause;

import dev.tasuki.protocol.api.FreezeRequest;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;

@Command(name = "lift", description = "Lifts a declared freeze.")
final class FreezeLiftCommand extends FreezeOrder {
  @Override
  FreezeRequest order() {
    return new FreezeRequest(
        "lift",
        name,
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        reason,
        UUID.randomUUID().toString());
  }
}
