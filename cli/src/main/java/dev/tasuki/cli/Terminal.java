package dev.tasuki.cli;

import dev.tasuki.cli.settings.SettingNames;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.CommandName;
import dev.tasuki.runs.terminal.TerminalSize;
import dev.tasuki.runs.terminal.WrappedText;
import dev.tasuki.runs.view.RunText;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The I/O and environment of a command.
 *
 * @param ask prompts for a line; returns empty at the end of input
 * @param interactive whether both input and output are a terminal
 * @param askSecret prompts without echo
 * @param color whether output may be coloured
 */
public record Terminal(
    PrintWriter out,
    PrintWriter err,
    Function<String, Optional<String>> ask,
    Function<String, Optional<String>> askSecret,
    boolean interactive,
    boolean color,
    SortedMap<String, String> environment,
    Locale language,
    ZoneId zone,
    InstantSource clock) {

  public Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }

  public void print(String text) {
    out.print(CommandName.in(text));
    out.flush();
  }

  /** Prints human-readable text, wrapped to the terminal's width. */
  public void show(String text) {
    print(fitted(text));
  }

  public String fitted(String text) {
    return WrappedText.of(CommandName.in(text), columns());
  }

  public int columns() {
    return TerminalSize.columns(environment, interactive);
  }

  /** How a run is written here. */
  public RunText.Style runStyle(boolean details) {
    return new RunText.Style(language, color, zone, columns(), details);
  }

  public void complain(String text) {
    out.flush();
    err.println(CommandName.in(text));
    err.flush();
  }

  /** The same terminal, for a command whose standard output is reserved for its result. */
  public Terminal printingToErr() {
    Function<String, Optional<String>> asking =
        question -> {
          err.print(question);
          err.flush();
          return ask.apply("");
        };
    return new Terminal(
        err, err, asking, askSecret, interactive, color, environment, language, zone, clock);
  }

  /** The same terminal, which does something before each output and each question. */
  public Terminal preparedBy(Runnable preparation) {
    UnaryOperator<String> prepared =
        question -> {
          preparation.run();
          return question;
        };
    return new Terminal(
        preparedBy(preparation, out),
        preparedBy(preparation, err),
        ask.compose(prepared),
        askSecret.compose(prepared),
        interactive,
        color,
        environment,
        language,
        zone,
        clock);
  }

  private static PrintWriter preparedBy(Runnable preparation, PrintWriter writer) {
    return new PrintWriter(
        new Writer() {
          @Override
          public void write(char[] text, int from, int length) {
            preparation.run();
            writer.write(text, from, length);
          }

          @Override
          public void flush() {
            writer.flush();
          }

          @Override
          public void close() {
            writer.close();
          }
        });
  }

  /** The user's login, as a name that a member can have. */
  public String loginName() {
    return SettingNames.of(variable("USER").orElse(System.getProperty("user.name", "")), "me");
  }

  /** Where the user's token is, unless a command names another file. */
  public Path credentialsFile() {
    return variable("XDG_CONFIG_HOME")
        .map(Path::of)
        .orElseGet(
            () -> Path.of(variable("HOME").orElse(System.getProperty("user.home", "")), ".config"))
        .resolve("tasuki/credentials");
  }

  /** The tasuki.yml that is named, else that of the environment, else the one here. */
  public Optional<Path> configurationFile(Optional<Path> named) {
    return named
        .or(() -> variable("TASUKI_CONFIG").map(Path::of))
        .or(() -> Optional.of(Path.of("tasuki.yml")).filter(Files::exists));
  }

  /** Reads it; with mistakes in it the command ends and shows them. */
  public TasukiConfiguration configuration(Path file) {
    return valid(ConfigurationReader.read(file, environment));
  }

  /** The same for a file that has been read. */
  public TasukiConfiguration valid(Loaded loaded) {
    return loaded
        .configuration()
        .orElseThrow(
            () -> new CliException(ExitCode.NO, "\n" + loaded.text(language).stripTrailing()));
  }
}
