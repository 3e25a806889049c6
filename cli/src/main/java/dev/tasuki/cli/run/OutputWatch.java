package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.Terminal;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.output.OutputChannel;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Follows what the scripts of a run print, and returns each line once. */
public final class OutputWatch {
  private static final int MOST_FOLLOWED = 50;

  private final Api api;
  private final Terminal terminal;
  private final Locale language;
  private final Map<String, Seen> seen = new HashMap<>();
  private boolean failing;
  private boolean declined;

  private record Seen(long line, boolean ended, Optional<ScriptLog.Withheld> withheld) {
    static final Seen NOTHING = new Seen(0, false, Optional.empty());
  }

  public OutputWatch(Api api, Terminal terminal, Locale language) {
    this.api = api;
    this.terminal = terminal;
    this.language = language;
  }

  /**
   * The lines since the last call, unless the run has so many items that nobody could read them.
   */
  public List<String> liveLines(RunPage page) {
    if (page.view().loops().stream().allMatch(loop -> loop.total() <= MOST_FOLLOWED)) {
      return newLines(page, _ -> true);
    }
    boolean first = page.scriptOutput() && !declined;
    declined |= first;
    return first
        ? List.of(Text.of("cli.watch.many-logs", page.view().id()).in(language))
        : List.of();
  }

  /**
   * The lines since the last call. If they cannot be read, it says so and tries again next time.
   */
  List<String> newLines(RunPage page, Predicate<String> steps) {
    if (!page.scriptOutput()) {
      return List.of();
    }
    String path = "runs/" + Api.encoded(page.view().id()) + "/output";
    List<ScriptLog> logs = new ArrayList<>();
    try {
      for (String id : api.list(path, String.class).value()) {
        Seen before = seen.getOrDefault(id, Seen.NOTHING);
        if (!before.ended()) {
          logs.add(
              api.get(path + "/" + Api.encoded(id) + "?after=" + before.line(), ScriptLog.class)
                  .value());
        }
      }
      failing = false;
    } catch (CliException e) {
      if (!failing || page.view().state().ended()) {
        terminal.complain(Text.of("cli.watch.no-output", e.getMessage()).in(language));
      }
      failing = true;
    }
    logs.sort(Comparator.comparing(ScriptLog::started));
    List<String> lines = new ArrayList<>();
    logs.stream().filter(log -> steps.test(log.step())).forEach(log -> addLines(log, lines));
    return List.copyOf(lines);
  }

  private void addLines(ScriptLog log, List<String> lines) {
    Seen before = seen.getOrDefault(log.id(), Seen.NOTHING);
    String source = log.step() + " " + log.place();
    for (OutputLine line : log.markedAfter(before.line())) {
      lines.add(source + (line.channel() == OutputChannel.STDERR ? " ! " : " | ") + line.text());
    }
    if (!log.withheld().equals(before.withheld())) {
      log.withheld().ifPresent(reason -> lines.add(source + ": " + reason.text().in(language)));
    }
    seen.put(
        log.id(), new Seen(Math.max(before.line(), log.lastNumber()), log.ended(), log.withheld()));
  }
}
