package dev.tasuki.cli.standing;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TypedMoments;
import dev.tasuki.protocol.api.StandingRequest;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.type.DurationText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "request", description = "Asks for a standing approval, and shows its terms.")
final class StandingRequestCommand extends ServerCommand {
  @Parameters(
      paramLabel = "FROM",
      description =
          "A runbook, a run that has succeeded, or an earlier standing approval. Its values are the defaults.")
  String from = "";

  @Option(
      names = "--target",
      paramLabel = "T",
      description = "Cluster or account. Default: that of FROM.")
  @Nullable String target;

  @Option(
      names = "--integration",
      paramLabel = "NAME",
      description =
          "The integration whose alerts start the runs. Default: that of FROM, or else the runbook's schedule starts them.")
  @Nullable String integration;

  @Option(
      names = "--alert",
      paramLabel = "NAMES",
      description = "The names of those alerts, separated by commas, or * for any.")
  @Nullable String alerts;

  @Option(
      names = "--allow",
      paramLabel = "PARAMETER=BOUND",
      description =
          "The values that a parameter may have: a,b or 1..5, or * for any. Repeatable. Other parameters are fixed.")
  List<String> parameters = new ArrayList<>();

  @Option(
      names = "--input",
      paramLabel = "NAME=BOUND",
      description = "The values that this input may have in every change. Repeatable.")
  List<String> inputs = new ArrayList<>();

  @Option(
      names = "--accept-loss",
      paramLabel = "KIND",
      description =
          "What a run may lose: local-data, unmanaged-pods, pruned-objects, field-ownership, serving-pods, or none. Repeatable.")
  List<String> losses = new ArrayList<>();

  @Option(
      names = "--most-objects",
      paramLabel = "N",
      description = "How many objects one run may change. Default: as in FROM, or 5.")
  @Nullable Integer mostObjects;

  @Option(
      names = "--per-day",
      paramLabel = "N",
      description = "How many runs may use it in 24 hours. Default: as in FROM, or 3.")
  @Nullable Integer perDay;

  @Option(
      names = "--until",
      paramLabel = "WHEN",
      description =
          "Its end: a date, a time, or a duration such as 30d. Default: as late as the policy allows.")
  @Nullable String until;

  @Option(
      names = "--reason",
      required = true,
      paramLabel = "TEXT",
      description = "The reason, which approvers read.")
  String reason = "";

  @Override
  public ExitCode execute() {
    checkReason(UserCommand.REQUEST_STANDING, reason);
    StandingRequest request =
        new StandingRequest(
            from,
            Optional.ofNullable(target),
            Optional.ofNullable(integration),
            Optional.ofNullable(alerts),
            bounds(parameters),
            bounds(inputs),
            losses,
            Optional.ofNullable(mostObjects),
            Optional.ofNullable(perDay),
            Optional.ofNullable(until).map(this::end),
            reason,
            UUID.randomUUID().toString());
    return print(
        api().post(StandingCommand.PATH, request, StandingView.class),
        view -> new StandingText(this).whole(view) + text("cli.standing.next", view.id()) + "\n");
  }

  private SortedMap<String, String> bounds(List<String> typed) {
    SortedMap<String, String> bounds = new TreeMap<>();
    for (String one : typed) {
      String[] parts = one.split("=", 2);
      if (parts.length < 2 || bounds.put(parts[0], parts[1]) != null) {
        throw wrongUsage("cli.standing.bound", TerminalText.line(one));
      }
    }
    return bounds;
  }

  private Instant end(String typed) {
    return DurationText.parse(typed)
        .map(terminal().clock().instant()::plus)
        .orElseGet(() -> new TypedMoments(this).future(typed));
  }
}
