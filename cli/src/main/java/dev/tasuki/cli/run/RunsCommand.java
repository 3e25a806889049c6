package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TextTable;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.runs.view.run.RunStatus;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "runs", description = "Lists runs, newest first.")
public final class RunsCommand extends ServerCommand {
  @Option(
      names = "--state",
      paramLabel = "S",
      description = "Only runs in this state, such as waiting or held.")
  @Nullable String state;

  @Option(
      names = "--target",
      paramLabel = "T",
      description = "Only runs on this cluster or account.")
  @Nullable String target;

  @Option(names = "--runbook", paramLabel = "ID", description = "Only runs of this runbook.")
  @Nullable String runbook;

  @Option(
      names = "--object",
      paramLabel = "NAME",
      description = "Only runs that were about this host, node, workload or other object.")
  @Nullable String object;

  @Option(
      names = "--person",
      paramLabel = "P",
      description = "Only runs requested by this user, or by an integration such as alert:main.")
  @Nullable String person;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Only runs started since then: 2h (ago), or 2026-12-18T15:00:00+09:00.")
  @Nullable String since;

  @Option(names = "--until", paramLabel = "TIME", description = "Only runs started until then.")
  @Nullable String until;

  @Option(
      names = "--page",
      paramLabel = "N",
      description = "Page number, with 100 runs a page. Default: 1.")
  @Nullable Integer page;

  private List<String> query() {
    List<String> query = new ArrayList<>();
    add(query, "state", state);
    add(query, "target", target);
    add(query, "runbook", runbook);
    add(query, "object", object);
    add(query, "person", person);
    add(query, "since", since);
    add(query, "until", until);
    add(query, "page", page == null ? null : page.toString());
    return query;
  }

  private static void add(List<String> query, String name, @Nullable String value) {
    if (value != null) {
      query.add(name + "=" + Api.encoded(value));
    }
  }

  @Override
  public ExitCode execute() {
    List<String> query = query();
    String path = "runs" + (query.isEmpty() ? "" : "?" + String.join("&", query));
    Api.Reply<List<RunSummary>> reply = api().list(path, RunSummary.class);
    reply
        .headers()
        .firstValue(RunSummary.MISSING_ATTRIBUTE)
        .ifPresent(name -> terminal().complain(text("cli.runs.missing", TerminalText.line(name))));
    reply
        .headers()
        .firstValueAsLong(RunSummary.UNREAD)
        .ifPresent(runs -> terminal().complain(text("search.unread", runs)));
    reply
        .headers()
        .firstValueAsLong(RunSummary.SEARCHED)
        .ifPresent(runs -> terminal().complain(text("cli.runs.cut", runs)));
    if (output == Output.json) {
      terminal().print(reply.json() + "\n");
      return ExitCode.DONE;
    }
    if (reply.value().isEmpty()) {
      terminal().print(text("cli.runs.none") + "\n");
      return ExitCode.DONE;
    }
    TextTable listing = table("cli.runs.head");
    for (RunSummary run : reply.value()) {
      listing.row(
          run.id(),
          state(run),
          run.mode(),
          TerminalText.line(run.accountable()),
          time(run.started()),
          now(run));
    }
    terminal().print(listing.text());
    reply
        .headers()
        .firstValue(RunSummary.NEXT_PAGE)
        .ifPresent(next -> terminal().complain(text("cli.runs.more", TerminalText.line(next))));
    return ExitCode.DONE;
  }

  private String state(RunSummary run) {
    return TerminalText.line(
        RunStatus.of(run.shownState(), run.mode(), terminal().language()).words());
  }

  private String now(RunSummary run) {
    if (run.ended().isPresent()) {
      return text("cli.runs.now.over", state(run));
    }
    if (run.lock().isPresent()) {
      return text("cli.runs.now.lock", TerminalText.line(RunLock.shown(run.lock().get())));
    }
    if (run.waitsFor().filter(RunSummary.WaitsFor.OTHER::equals).isPresent()) {
      return text("cli.runs.now.other");
    }
    return switch (run.state()) {
      case "running", "waiting", "held", "paused", "undoing" -> text("cli.runs.now." + run.state());
      default -> TerminalText.line(run.now());
    };
  }
}
