package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.Terminal;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Shows a run: once, or until it is over. */
final class RunWatch {
  private static final Duration EVERY = Duration.ofSeconds(1);
  private static final int MOST_TRIES = 120;
  private static final int LINES_ON_SCREEN = 12;
  private static final int LONGEST_ON_SCREEN = 300;
  private static final String FROM_THE_TOP = "\u001b[H\u001b[J";

  private final Api api;
  private final Terminal terminal;
  private final Output output;
  private final Locale language;
  private final boolean details;
  private final OutputWatch scripts;
  private String item = "";

  RunWatch(Api api, Terminal terminal, Output output, Locale language, boolean details) {
    this.details = details;
    this.scripts = new OutputWatch(api, terminal, language);
    this.api = api;
    this.terminal = terminal;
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
    terminal.print(text(reply, terminal.clock().instant()));
    if (output == Output.text) {
      printAllOutputOrHint(reply.value());
    }
  }

  private void printAllOutputOrHint(RunPage page) {
    if (details) {
      printVerbatim(
          new OutputWatch(api, terminal, language)
              .newLines(
                  page,
                  path ->
                      item.isEmpty()
                          || page.view().steps().stream().anyMatch(it -> it.path().equals(path))));
    } else if (page.scriptOutput()) {
      terminal.print(
          terminal.fitted(Text.of("cli.watch.all-output", page.view().id()).in(language) + "\n"));
    }
  }

  private void printVerbatim(List<String> lines) {
    lines.forEach(terminal.out()::println);
    terminal.out().flush();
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
    Optional<Api.Reply<RunPage>> last = Optional.empty();
    boolean redraws = terminal.interactive() && output == Output.text;
    List<String> onScreen = new ArrayList<>();
    for (Api.Reply<RunPage> reply = first; ; reply = pageOnceItIsBack(run)) {
      RunPage page = reply.value();
      Instant now = terminal.clock().instant();
      String text = text(reply, now);
      // Read after the page, so that a run that has ended has all its lines.
      List<String> printed = output == Output.text ? scripts.liveLines(page) : List.of();
      if (redraws) {
        printed.forEach(line -> onScreen.add(ShortText.of(line, LONGEST_ON_SCREEN)));
        onScreen.subList(0, Math.max(0, onScreen.size() - LINES_ON_SCREEN)).clear();
        boolean allFollows = details && page.view().state().ended();
        terminal.print(FROM_THE_TOP + text);
        printVerbatim(allFollows ? List.of() : onScreen);
      } else {
        printVerbatim(printed);
        // Both are rendered for the same moment, so that a running timer is no news.
        if (last.filter(before -> text(before, now).equals(text)).isEmpty()) {
          terminal.print(text + (output == Output.text ? "\n" : ""));
        }
      }
      last = Optional.of(reply);
      if (page.view().state().ended()) {
        if (redraws) {
          printAllOutputOrHint(page);
        }
        return page.view().state().good() ? ExitCode.DONE : ExitCode.NO;
      }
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

  private String text(Api.Reply<RunPage> reply, Instant now) {
    if (output == Output.json) {
      return reply.json() + "\n";
    }
    RunPage page = reply.value();
    RunText text = new RunText(terminal.runStyle(details));
    return terminal.fitted(
        text.render(page.view(), page.yours(), now) + "\n" + LinkLines.of(page.links(), language));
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
