package dev.tasuki.cli.audit;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.JournalVerification;
import dev.tasuki.journal.store.CopyingStore;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "verify",
    description =
        "Finds missing, changed and reordered entries. Needs no Temporal and no private key.")
final class AuditVerifyCommand extends JournalCommand {
  @Option(
      names = "--key",
      paramLabel = "PUBLIC",
      description = "A public key of the journal. Other signers are rejected. Repeatable.")
  List<String> keys = new ArrayList<>();

  @Option(
      names = "--pin",
      paramLabel = "HEAD",
      description = "A head, stored elsewhere, that the journal must contain. Repeatable.")
  List<String> pins = new ArrayList<>();

  @Option(
      names = "--copy-to",
      paramLabel = "FOLDER",
      description =
          "Also copies the journal there, or compares it with the copy and adds what is new.")
  Optional<Path> copy = Optional.empty();

  @Option(
      names = "--output",
      paramLabel = "text|json",
      description = "Output format. Default: text.")
  Output output = Output.text;

  @Override
  ExitCode read(JournalStore store, Optional<TasukiConfiguration> configuration)
      throws IOException {
    for (String pin : pins) {
      if (!pin.matches("[0-9]+:sha256:[0-9a-f]{64}")) {
        throw wrongUsage("cli.audit.pin", pin);
      }
    }
    List<String> trusted = keys.isEmpty() ? keysOf(configuration) : keys;
    JournalVerification.Result found =
        JournalVerification.of(
            copy.isEmpty()
                ? store
                : new CopyingStore(store, new JournalFolder(Files.createDirectories(copy.get()))),
            trusted,
            pins);
    List<String> lines =
        new ArrayList<>(List.of(text("cli.audit.intact", found.entries(), found.head())));
    found.keys().forEach(key -> lines.add(text("cli.audit.key", key)));
    if (trusted.isEmpty()) {
      lines.add(text("cli.audit.no-key"));
    }
    if (pins.isEmpty()) {
      lines.add(text("cli.audit.no-pin"));
    }
    return tell(this, output, found, found.flaws(), lines);
  }

  /** Prints the flaws, or these lines if there are none. */
  static ExitCode tell(
      TerminalCommand command,
      Output output,
      Record result,
      List<Text> flaws,
      List<String> intact) {
    Terminal terminal = command.terminal();
    List<String> damaged =
        flaws.stream()
            .map(flaw -> RunbookError.JOURNAL_DAMAGED.id() + ": " + flaw.in(terminal.language()))
            .toList();
    terminal.print(
        (output == Output.json
                ? Json.write(result)
                : String.join("\n", flaws.isEmpty() ? intact : damaged))
            + "\n");
    return flaws.isEmpty() ? ExitCode.DONE : ExitCode.NO;
  }
}
