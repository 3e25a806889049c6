package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.Terminal;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.follow.RunDisplay;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Shows a run: once, or until it is over. */
final class RunWatch {
  private static final Duration EVERY = Duration.ofSeconds(1);
  private static final int MOST_TRIES = 120;

  private final Api api;
  private final WatchScreen screen;
  private final Terminal terminal;
  private final Output output;
  private final Locale language;
  private final boolean details;
  private final OutputWatch scripts;
  private String item = "";

  RunWatch(Api api, Terminal terminal, Output output, Locale language, boolean details) {
    this.details = details;
    this.screen = WatchScreen.of(terminal, output == Output.text, details);
    this.scripts = new OutputWatch(api, screen.terminal(), language);
    this.api = api;
    this.terminal = screen.terminal();
    this.output = output;
    this.language = language;
  }

  /** Shows this loop item in place of the samples, unless it is empty. */
  RunWatch about(String name) {
    item = name;
    return this;
  }

  void once(String run) {
    Api.Reply<RunPage> reply = page(run);
    if (output == Output.json) {
      terminal.print(reply.json() + "\n");
      return;
    }
    RunPage page = reply.value();
    RunText text = new RunText(screen.style());
    terminal.show(text.render(page.view(), page.yours(), terminal.clock().instant()) + link(page));
    if (details) {
      screen.verbatim(unseenOutput(page));
    } else if (page.scriptOutput()) {
      terminal.show(Text.of("cli.watch.all-output", page.view().id()).in(language) + "\n");
    }
  }

  private List<String> unseenOutput(RunPage page) {
    return scripts.newLines(
        page,
        path ->
            item.isEmpty() || page.view().steps().stream().anyMatch(it -> it.path().equals(path)));
  }

  /** Done if the run came to a good end. Fails at once if it cannot be read at first. */
  ExitCode untilOver(String run) {
    return follow(run, page(run));
  }

  /** Likewise for a run that was just started, and that no worker may have taken yet. */
  ExitCode afterStart(String run) {
    return follow(run, pageOnceItIsBack(run));
  }

  private ExitCode follow(String run, Api.Reply<RunPage> first) {
    RunView end = output == Output.json ? printEachChange(run, first) : display(run, first.value());
    return end.state().good() ? ExitCode.DONE : ExitCode.NO;
  }

  private RunView printEachChange(String run, Api.Reply<RunPage> first) {
    String last = "";
    for (Api.Reply<RunPage> reply = first; ; reply = pageOnceItIsBack(run)) {
      if (!reply.json().equals(last)) {
        last = reply.json();
        terminal.print(last + "\n");
      }
      if (reply.value().view().state().ended()) {
        return reply.value().view();
      }
      pause();
    }
  }

  private RunView display(String run, RunPage first) {
    RunDisplay display = new RunDisplay(screen, !item.isEmpty());
    for (RunPage page = first; ; page = pageOnceItIsBack(run).value()) {
      boolean ended = page.view().state().ended();
      // Read after the page, so that a run that has ended has all its lines.
      screen.verbatim(ended && details ? unseenOutput(page) : scripts.liveLines(page));
      if (ended) {
        display.end(List.of(page.view()), terminal.clock().instant());
        terminal.show(link(page));
        return page.view();
      }
      display.showAndAsk(page.view(), terminal.clock().instant());
      pause();
    }
  }

  /**
   * Retries while the starter is unreachable, because a run outlives its worker and its starter.
   */
  private Api.Reply<RunPage> pageOnceItIsBack(String run) {
    for (int tries = 1; ; tries++) {
      try {
        return page(run);
      } catch (CliException e) {
        if (e.code() != ExitCode.CANNOT_REACH || tries == MOST_TRIES) {
          throw e;
        }
        if (tries == 1) {
          terminal.complain(Text.of("cli.watch.away").in(language));
        }
        pause();
      }
    }
  }

  private Api.Reply<RunPage> page(String run) {
    boolean whole = item.isEmpty() && (details || output == Output.json);
    return api.get(
        whole ? RunPaths.whole(run) : RunPaths.folded(run, ItemSelection.of(item)), RunPage.class);
  }

  private String link(RunPage page) {
    String files =
        page.files() ? Text.of("cli.files.hint", page.view().id()).in(language) + "\n" : "";
    return "\n" + files + LinkLines.of(page.links(), language);
  }

  private void pause() {
    try {
      Thread.sleep(EVERY);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(ExitCode.NO, Text.of("cli.interrupted").in(language), e);
    }
  }
}
