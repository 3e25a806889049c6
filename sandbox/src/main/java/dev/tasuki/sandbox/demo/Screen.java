package dev.tasuki.sandbox.demo;

import dev.tasuki.configuration.installation.CommandName;
import dev.tasuki.runs.follow.RunDisplay;
import dev.tasuki.runs.terminal.LiveArea;
import dev.tasuki.runs.terminal.TerminalSize;
import dev.tasuki.runs.terminal.WrappedText;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepTreeText;
import dev.tasuki.values.message.TerminalLanguage;
import dev.tasuki.values.message.Text;
import java.io.Console;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Where the demo is shown.
 *
 * @param area for the tree of a run; empty if nothing may be drawn over
 * @param color whether escape sequences for colours may be used
 */
record Screen(PrintStream out, Optional<LiveArea> area, boolean color, Locale language, int columns)
    implements RunDisplay.Surface {
  /** This process's own terminal, if it is one. */
  static Screen of(Map<String, String> environment, PrintStream out) {
    boolean terminal =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()
            && !environment.getOrDefault("TERM", "dumb").equals("dumb");
    boolean color = terminal && environment.getOrDefault("NO_COLOR", "").isEmpty();
    PrintStream utf8 = new PrintStream(out, true, StandardCharsets.UTF_8);
    return new Screen(
        utf8,
        terminal
            ? Optional.of(new LiveArea(utf8::print, TerminalSize.followed(environment)))
            : Optional.empty(),
        color,
        TerminalLanguage.of(environment),
        TerminalSize.columns(environment, terminal));
  }

  RunText runText() {
    return new RunText(style());
  }

  StepTreeText steps() {
    return new StepTreeText(style());
  }

  @Override
  public RunText.Style style() {
    return new RunText.Style(language, color, ZoneId.systemDefault(), columns, false);
  }

  void check(boolean holds, String key, Object found) {
    line(
        "  "
            + Text.of(holds ? "demo.holds" : "demo.broken").in(language())
            + "  "
            + Text.of(key, found).in(language()));
  }

  void line(String text) {
    keep(text + "\n");
  }

  /** A remark of the demo about the run, whose tree stays in sight while no worker answers. */
  void say(String text) {
    String remark = fitted("» " + text + "\n\n");
    area.ifPresentOrElse(it -> it.printAbove(remark), () -> out.print(remark));
  }

  @Override
  public int keep(String lines) {
    String fitted = fitted(lines);
    area.ifPresent(LiveArea::erase);
    out.print(fitted);
    return (int) fitted.lines().count();
  }

  /**
   * Shows a run as it is now, or its end.
   *
   * @param howToApprove follows an approval request
   */
  void show(RunDisplay display, RunView run, Optional<Text> howToApprove) {
    if (run.state().ended()) {
      display.end(List.of(run), Instant.now());
      return;
    }
    display.showAndAsk(
        run,
        Instant.now(),
        request ->
            runText().approvalWithoutCommands(run, request)
                + howToApprove.map(it -> "\n" + it.in(language)).orElse(""));
  }

  private String fitted(String text) {
    return WrappedText.of(CommandName.in(text), columns);
  }
}
