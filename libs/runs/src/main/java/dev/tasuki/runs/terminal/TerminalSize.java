package dev.tasuki.runs.terminal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The size of a terminal, in characters. */
public record TerminalSize(int rows, int columns) {
  /** For a terminal that does not tell its size. */
  public static final TerminalSize USUAL = new TerminalSize(24, 80);

  /** The size at each moment. {@code COLUMNS} can narrow it. */
  public static Supplier<TerminalSize> followed(Map<String, String> environment) {
    int most = columns(environment, false);
    return new Supplier<>() {
      // Each look starts a process.
      private static final Duration FRESH = Duration.ofMillis(200);

      private TerminalSize size = USUAL;
      private long due = System.nanoTime();

      @Override
      public synchronized TerminalSize get() {
        if (System.nanoTime() - due >= 0) {
          size = ofThisProcess().orElse(USUAL);
          due = System.nanoTime() + FRESH.toNanos();
        }
        return new TerminalSize(size.rows(), Math.min(size.columns(), most));
      }
    };
  }

  /** Of the terminal at this process's standard input; empty if stty does not tell. */
  public static Optional<TerminalSize> ofThisProcess() {
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      return parse(new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII));
    } catch (IOException withoutStty) {
      return Optional.empty();
    }
  }

  /** Reads what {@code stty size} prints. */
  public static Optional<TerminalSize> parse(String said) {
    return Optional.of(said.strip())
        .filter(size -> size.matches("[1-9]\\d{0,4} [1-9]\\d{0,4}"))
        .map(size -> size.split(" ", -1))
        .map(parts -> new TerminalSize(Integer.parseInt(parts[0]), Integer.parseInt(parts[1])));
  }

  /** How wide a row may be: {@code COLUMNS}, else the terminal's width. A pipe has no limit. */
  public static int columns(Map<String, String> environment, boolean terminal) {
    return Optional.ofNullable(environment.get("COLUMNS"))
        .filter(columns -> columns.matches("[1-9]\\d{0,4}"))
        .map(Integer::valueOf)
        .or(() -> terminal ? ofThisProcess().map(TerminalSize::columns) : Optional.empty())
        .orElse(Integer.MAX_VALUE);
  }
}
