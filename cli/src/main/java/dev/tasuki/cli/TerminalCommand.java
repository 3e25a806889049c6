package dev.tasuki.cli;

import dev.tasuki.configuration.installation.Program;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that talks to a person. */
public abstract class TerminalCommand implements Callable<Integer> {
  private @Nullable Terminal terminal;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help.")
  boolean help;

  final void attach(Terminal ofThisRun) {
    terminal = ofThisRun;
  }

  public final Terminal terminal() {
    if (terminal == null) {
      throw new IllegalStateException("the command is attached to no terminal");
    }
    return terminal;
  }

  public final String text(String key, Object... arguments) {
    return Text.of(key, arguments).in(language());
  }

  public final Locale language() {
    return terminal().language();
  }

  @Override
  public final Integer call() throws Exception {
    try {
      return execute().number();
    } finally {
      release();
    }
  }

  /** Closes what the command has opened, however it ended. */
  void release() {}

  public abstract ExitCode execute() throws Exception;

  /** Goes on only if the user agrees, or has agreed ahead with {@code --yes}. */
  public final void confirm(boolean ahead, String question) {
    if (ahead) {
      return;
    }
    if (!terminal().interactive()) {
      throw wrongUsage("cli.confirm.needed");
    }
    if (!terminal()
        .ask()
        .apply(text(question) + " [y/N] ")
        .orElse("")
        .strip()
        .matches("(?i)y|yes|ｙ|はい")) {
      throw new CliException(ExitCode.NO, text("cli.confirm.declined"));
    }
  }

  /** Ends the command, which was typed wrongly. */
  public final CliException wrongUsage(String key, Object... arguments) {
    return new CliException(ExitCode.WRONG_USAGE, text(key, arguments));
  }

  /** A table under the text of this key, whose columns are separated by bars. */
  public final TextTable table(String heading) {
    return new TextTable(text(heading).split("\\|", -1), terminal());
  }

  /** Runs a program that ends by itself in a JVM of its own, and gives its exit code. */
  public final int work(Program program, String heap, List<String> arguments) {
    ChildJvm room = new ChildJvm(terminal(), language());
    return room.await(room.work(program, heap, arguments));
  }
}
