package dev.tasuki.cli.incident;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TypedMoments;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.protocol.api.IncidentRequest;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Parameters;

/** A command about one incident. */
abstract class OneIncidentCommand extends ServerCommand {
  @Parameters(
      index = "0",
      paramLabel = "INCIDENT",
      description = "The incident's id, such as INC-2026-0142, or only its number: 142.")
  String incident = "";

  final String path() {
    return "incidents/" + Api.encoded(incident);
  }

  /** Sends a command to it, and prints what became of that. */
  final ExitCode send(IncidentCommand command) {
    return order(
        api(), path() + "/commands", new IncidentRequest(command, UUID.randomUUID().toString()));
  }

  final TypedMoments moments() {
    return new TypedMoments(this);
  }

  /** The words of a text, which need no quotes around them. */
  static String joined(List<String> words) {
    return String.join(" ", words);
  }
}
