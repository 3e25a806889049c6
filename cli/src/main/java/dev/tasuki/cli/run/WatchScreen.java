package dev.tasuki.cli.run;

import dev.tasuki.cli.Terminal;
import dev.tasuki.runs.follow.RunDisplay;
import dev.tasuki.runs.terminal.LiveArea;
import dev.tasuki.runs.terminal.TerminalSize;
import dev.tasuki.runs.view.RunText;
import java.util.List;
import java.util.Optional;

/** The terminal of a command that follows a run. */
public record WatchScreen(Terminal terminal, Optional<LiveArea> area, boolean details)
    implements RunDisplay.Surface {

  /**
   * Whatever is printed on its {@link #terminal} stays, above the run's tree.
   *
   * @param draws false if the output may be read by a program
   */
  public static WatchScreen of(Terminal plain, boolean draws, boolean details) {
    if (!draws || !plain.interactive() || plain.variable("TERM").orElse("dumb").equals("dumb")) {
      return new WatchScreen(plain, Optional.empty(), details);
    }
    LiveArea area =
        new LiveArea(
            text -> {
              plain.out().print(text);
              plain.out().flush();
            },
            TerminalSize.followed(plain.environment()));
    return new WatchScreen(plain.preparedBy(area::erase), Optional.of(area), details);
  }

  @Override
  public RunText.Style style() {
    return terminal.runStyle(details);
  }

  @Override
  public int keep(String lines) {
    String fitted = terminal.fitted(lines);
    terminal.out().print(fitted);
    terminal.out().flush();
    return (int) fitted.lines().count();
  }

  /** What scripts have printed is neither wrapped nor rewritten. */
  public void verbatim(List<String> lines) {
    lines.forEach(terminal.out()::println);
    terminal.out().flush();
  }
}
