package dev.tasuki.cli.incident;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.cli.TypedMoments;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.protocol.api.OpenIncidentRequest;
import dev.tasuki.runs.terminal.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "open",
    description = "Opens an incident, and pages responders according to its severity.")
final class IncidentOpenCommand extends ServerCommand {
  @Parameters(arity = "1..*", paramLabel = "TITLE", description = "What is wrong, in one line.")
  List<String> title = new ArrayList<>();

  @Option(
      names = "--severity",
      paramLabel = "SEV",
      required = true,
      description = "sev1 to sev4; when in doubt, the higher one.")
  String severity = "";

  @Option(names = "--service", paramLabel = "NAME", description = "The affected service.")
  String service = "";

  @Option(
      names = "--target",
      paramLabel = "T",
      description = "A cluster or account; may be repeated.")
  List<String> targets = new ArrayList<>();

  @Option(names = "--reason", paramLabel = "TEXT", description = "Why this severity.")
  String reason = "";

  @Option(names = "--security", description = "Pages the CSIRT as well.")
  boolean security;

  @Option(
      names = "--restricted-to",
      paramLabel = "GROUP",
      description = "The only group that sees it.")
  String restrictedTo = "";

  @Option(
      names = "--drill",
      description = "Opens it as a drill, on targets that are marked for drills.")
  boolean drill;

  @Option(
      names = "--detected",
      paramLabel = "TIME",
      description = "When it was noticed, such as 02:40; default: now.")
  @Nullable String detected;

  @Override
  public ExitCode execute() {
    IncidentOpening opening =
        new IncidentOpening(
            String.join(" ", title),
            service,
            targets,
            severity(severity, this),
            reason,
            security,
            restrictedTo,
            drill,
            Optional.ofNullable(detected).map(new TypedMoments(this)::past));
    return IncidentReadings.show(
        api()
            .post(
                "incidents",
                new OpenIncidentRequest(opening, UUID.randomUUID().toString()),
                IncidentView.class),
        this);
  }

  static IncidentSeverity severity(String typed, TerminalCommand command) {
    return IncidentSeverity.of(typed)
        .orElseThrow(() -> command.wrongUsage("cli.incident.severity", TerminalText.line(typed)));
  }
}
