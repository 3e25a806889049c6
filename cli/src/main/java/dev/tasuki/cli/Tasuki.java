package dev.tasuki.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;

import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.TerminalLanguage;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.ErrorText;
import java.io.BufferedReader;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code tasuki} command. */
@Command(
    name = "tasuki",
    description = "A runbook engine that resumes safely after any interruption.",
    mixinStandardHelpOptions = true,
    versionProvider = ReleaseVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success",
      "1:problems found, or the run failed or was refused, denied or aborted",
      "2:wrong usage",
      "3:a required service cannot be reached",
      "4:tasuki run has left its run waiting for an approval or an answer",
      "70:an internal error of Tasuki"
    })
public final class Tasuki implements Runnable {
  /** Help in Japanese; in English it stands in the annotations. */
  private static final String HELP = "dev.tasuki.cli.help";

  /** What Java puts where it did not understand the bytes of an argument. */
  private static final char UNREADABLE = '\uFFFD';

  private final Terminal terminal;

  @Spec CommandSpec spec;

  Tasuki(Terminal terminal) {
    this.terminal = terminal;
    this.spec = CommandSpec.create();
  }

  public static void main(String[] arguments) {
    InternalErrors.exitOnUncaught(System.err);
    System.exit(run(ofThisProcess(), arguments));
  }

  /** Runs one command and gives its exit code. */
  public static int run(Terminal terminal, String... arguments) {
    Locale language = terminal.language();
    CommandLine line = commands(terminal, language, arguments);
    tolerateYes(line);
    line.setOut(terminal.out());
    line.setErr(terminal.err());
    line.setColorScheme(CommandLine.Help.defaultColorScheme(terminal.color() ? Ansi.ON : Ansi.OFF));
    line.setUsageHelpAutoWidth(true);
    takeQuotesAsData(line);
    if (terminal.language().equals(Locale.JAPANESE)) {
      line.setResourceBundle(ResourceBundle.getBundle(HELP, Locale.JAPANESE));
    }
    line.setParameterExceptionHandler((failure, ignored) -> usage(terminal, language, failure));
    line.setExecutionExceptionHandler((failure, ignored, result) -> failed(terminal, failure));
    Optional<String> unread =
        Arrays.stream(arguments).filter(text -> text.indexOf(UNREADABLE) >= 0).findFirst();
    if (unread.isPresent()) {
      terminal.complain("tasuki: " + Text.of("cli.usage.unreadable", unread.get()).in(language));
      return ExitCode.WRONG_USAGE.number();
    }
    return line.execute(arguments);
  }

  /**
   * Otherwise picocli looks for pairs of quotes in {@code NAME=VALUE}, and warns of a single one.
   */
  @SuppressWarnings("deprecation") // It has no successor.
  private static void takeQuotesAsData(CommandLine line) {
    line.setSplitQuotedStrings(true);
  }

  /** Loads only the named command, if there is one: loading all takes longer than most run. */
  static CommandLine commands(Terminal terminal, Locale language, String... arguments) {
    Tasuki root = new Tasuki(terminal);
    CommandFactory factory = new CommandFactory(terminal);
    for (Class<?> command : HelpSection.allCommands()) {
      if (arguments.length > 0
          && command != CompletionCommand.class
          && HelpSection.nameOf(command).equals(arguments[0])) {
        return new CommandLine(CommandSpec.wrapWithoutInspection(root).name("tasuki"), factory)
            .addSubcommand(command);
      }
    }
    CommandLine line = new CommandLine(root, factory);
    HelpSection.allCommands().forEach(line::addSubcommand);
    line.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
    line.getHelpSectionMap()
        .put(SECTION_KEY_COMMAND_LIST, help -> HelpSection.render(help, language));
    return line;
  }

  /** A script may pass {@code --yes} to every command. It confirms only where the help lists it. */
  private static void tolerateYes(CommandLine parent) {
    for (CommandLine command : parent.getSubcommands().values()) {
      if (command.getCommandSpec().findOption("--yes") == null) {
        command.getCommandSpec().addOption(OptionSpec.builder("--yes").hidden(true).build());
      }
      tolerateYes(command);
    }
  }

  /** Without a command: how it is used. */
  @Override
  public void run() {
    spec.commandLine().usage(terminal.out());
  }

  private static int usage(Terminal terminal, Locale language, ParameterException failure) {
    CommandLine command = failure.getCommandLine();
    terminal.complain("tasuki: " + UsageError.of(failure).in(language));
    UsageError.suggestion(failure).ifPresent(text -> terminal.complain(text.in(language)));
    terminal.complain(
        Text.of("cli.usage.help", command.getCommandSpec().qualifiedName()).in(language));
    return ExitCode.WRONG_USAGE.number();
  }

  private static int failed(Terminal terminal, Exception failure) {
    return switch (failure) {
      case CliException told -> {
        terminal.complain("tasuki: " + told.getMessage());
        yield told.code().number();
      }
      case RunbookException known -> {
        String message = ErrorText.of(known, terminal.language());
        terminal.complain("tasuki: " + known.error().id() + ": " + message);
        yield ExitCode.of(known.error()).number();
      }
      case FileSystemException refused -> unusable(terminal, refused);
      case UncheckedIOException wrapped
          when wrapped.getCause() instanceof FileSystemException refused ->
          unusable(terminal, refused);
      default -> InternalErrors.report(failure, terminal.environment(), terminal.err());
    };
  }

  /** A missing folder or a missing right is not a defect of Tasuki. */
  private static int unusable(Terminal terminal, FileSystemException refused) {
    String path = TerminalText.line(String.valueOf(refused.getFile()), 1_000);
    Text message = Text.of("cli.files.unusable", path, CauseText.ofFile(refused));
    terminal.complain("tasuki: " + message.in(terminal.language()));
    return ExitCode.NO.number();
  }

  private static Terminal ofThisProcess() {
    TreeMap<String, String> environment = new TreeMap<>(System.getenv());
    boolean interactive =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    PrintWriter out = writer(FileDescriptor.out);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
    return new Terminal(
        out,
        writer(FileDescriptor.err),
        question -> {
          out.print(question);
          out.flush();
          return line(in);
        },
        question ->
            Optional.ofNullable(System.console())
                .map(console -> console.readPassword("%s", question))
                .map(String::new),
        interactive,
        interactive
            && environment.getOrDefault("NO_COLOR", "").isEmpty()
            && !environment.getOrDefault("TERM", "").equals("dumb"),
        environment,
        TerminalLanguage.of(environment),
        ZoneId.systemDefault(),
        InstantSource.system());
  }

  private static Optional<String> line(BufferedReader in) {
    try {
      return Optional.ofNullable(in.readLine());
    } catch (IOException e) {
      throw new UncheckedIOException("the terminal cannot be read", e);
    }
  }

  private static PrintWriter writer(FileDescriptor descriptor) {
    return new PrintWriter(new FileOutputStream(descriptor), false, StandardCharsets.UTF_8);
  }
}
