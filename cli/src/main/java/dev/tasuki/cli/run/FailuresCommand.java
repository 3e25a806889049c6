package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.failure.FailureList;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.StartCommandLine;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "failures", description = "Lists what is broken now, with its cause and its fix.")
public final class FailuresCommand extends ServerCommand {
  @Option(
      names = "--check",
      description = "Exits with 1 if anything is broken, or if the list may be incomplete.")
  boolean check;

  @Override
  public ExitCode execute() {
    String language = terminal().language().getLanguage().equals("ja") ? "ja" : "en";
    Api.Reply<FailureList> reply = api().get("failures?language=" + language, FailureList.class);
    ExitCode printed = print(reply, this::told);
    return check && !reply.value().calm() ? ExitCode.NO : printed;
  }

  private String told(FailureList list) {
    List<String> parts = new ArrayList<>(list.failures().stream().map(this::told).toList());
    list.schedules().stream().map(this::told).forEach(parts::add);
    list.unheard().stream().map(why -> TerminalText.line(why, 1_000)).forEach(parts::add);
    if (list.cut()) {
      parts.add(text("cli.failures.cut"));
    } else if (parts.isEmpty()) {
      parts.add(text("cli.failures.none"));
    }
    return terminal().fitted(String.join("\n\n", parts) + "\n");
  }

  private String told(ScheduleSummary schedule) {
    List<String> lines =
        new ArrayList<>(List.of(text("schedules.inbox", TerminalText.line(schedule.subject()))));
    for (Text warning : schedule.warnings()) {
      lines.add(TerminalText.line(LocalTimes.in(warning, language(), terminal().zone()), 1_000));
    }
    schedule
        .problem()
        .flatMap(ScheduleResult::run)
        .ifPresent(run -> add(lines, "cli.failures.show", show(run)));
    return String.join("\n  ", lines);
  }

  private String told(OpenFailure failure) {
    String name =
        failure.object().isEmpty() ? failure.headline().orElse(failure.title()) : failure.object();
    List<String> lines = new ArrayList<>();
    lines.add(
        text(
            "cli.failures.head",
            TerminalText.line(name),
            TerminalText.line(failure.run().target()),
            time(failure.since())));
    add(lines, "cli.failures.alerts", String.join(", ", failure.alerts()));
    add(lines, "cli.failures.harm", failure.harm());
    boolean looking = failure.cause().isEmpty() && failure.run().ended().isEmpty();
    add(lines, "cli.failures.cause", looking ? text("cli.failures.looking") : failure.cause());
    add(lines, "cli.failures.basis", failure.basis().orElse(""));
    add(lines, "cli.failures.show", show(failure.run().id()));
    failure
        .fixRun()
        .ifPresent(run ->
            add(
                lines,
                run.ended().isEmpty() ? "cli.failures.fixing" : "cli.failures.tried",
                show(run.id())));
    for (FixOffer fix : failure.fixes()) {
      add(lines, "cli.failures.fix", fix.label());
      if (fix.unavailable().isPresent()) {
        fix.explanation().forEach(line -> lines.add("  " + TerminalText.line(line, 1_000)));
      } else {
        add(lines, "cli.failures.start", StartCommandLine.ofFix(failure.run().id(), fix));
      }
    }
    return String.join("\n  ", lines);
  }

  private static String show(String run) {
    return "./tasuki show " + StartCommandLine.quoted(run);
  }

  private void add(List<String> lines, String key, String value) {
    if (!value.isEmpty()) {
      lines.add(text(key, TerminalText.line(value)));
    }
  }
}
