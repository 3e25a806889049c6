package dev.tasuki.sandbox.demo;

import dev.tasuki.configuration.installation.CommandName;
import dev.tasuki.configuration.installation.TerminalSize;
import dev.tasuki.runs.terminal.WrappedText;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.StepTreeText;
import dev.tasuki.values.message.TerminalLanguage;
import dev.tasuki.values.message.Text;
import java.io.Console;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Where the demo is shown.
 *
 * @param live whether text may be drawn over; otherwise every line stays
 * @param color whether escape sequences for colours may be used
 */
record Screen(PrintStream out, boolean live, boolean color, Locale language, int columns) {
  /** This process's own terminal, if it is one. */
  static Screen of(Map<String, String> environment, PrintStream out) {
    boolean terminal =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()
            && !environment.getOrDefault("TERM", "dumb").equals("dumb");
    boolean color = terminal && environment.getOrDefault("NO_COLOR", "").isEmpty();
    return new Screen(
        new PrintStream(out, true, StandardCharsets.UTF_8),
        terminal,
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

  private RunText.Style style() {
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
    out.println(fitted(text));
  }

  String fitted(String text) {
    return WrappedText.of(CommandName.in(text), columns);
  }
}
