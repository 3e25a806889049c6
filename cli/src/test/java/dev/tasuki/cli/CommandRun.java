package dev.tasuki.cli;

import dev.tasuki.values.message.TerminalLanguage;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** One command, run in this JVM with what a person would type. */
public final class CommandRun {
  public static final Instant NOW = Instant.parse("2026-11-22T03:02:05Z");

  public final String out;
  public final String err;
  public final int code;
  public final List<String> asked;

  private CommandRun(String out, String err, int code, List<String> asked) {
    this.out = out;
    this.err = err;
    this.code = code;
    this.asked = asked;
  }

  /** Off a terminal. */
  public static CommandRun of(Map<String, String> environment, String... arguments) {
    return run(environment, List.of(), arguments);
  }

  /** On a terminal, at which this is typed to every question. */
  static CommandRun typing(String typed, Map<String, String> environment, String... arguments) {
    return run(environment, List.of(typed), arguments);
  }

  /** On a terminal, at which these are typed in turn. */
  public static CommandRun answering(
      List<String> typed, Map<String, String> environment, String... arguments) {
    return run(environment, typed, arguments);
  }

  private static CommandRun run(
      Map<String, String> environment, List<String> typed, String... arguments) {
    return run(InstantSource.fixed(NOW), environment, typed, arguments);
  }

  static CommandRun run(
      InstantSource clock,
      Map<String, String> environment,
      List<String> typed,
      String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<String> asked = new ArrayList<>();
    Function<String, Optional<String>> ask =
        question -> {
          asked.add(question);
          return typed.stream().limit(asked.size()).reduce((_, last) -> last);
        };
    Terminal terminal =
        new Terminal(
            new PrintWriter(out),
            new PrintWriter(err),
            ask,
            ask,
            !typed.isEmpty(),
            false,
            new TreeMap<>(environment),
            TerminalLanguage.of(environment),
            ZoneOffset.UTC,
            clock);
    int code = Tasuki.run(terminal, arguments);
    return new CommandRun(out.toString(), err.toString(), code, List.copyOf(asked));
  }
}
