package dev.tasuki.cli.audit;

import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.journal.chain.FailoverGaps;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.JournalVerification;
import dev.tasuki.journal.store.CopyingStore;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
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
      description =
          "A public key of the journal. Default: journal.verifying in tasuki.yml. Repeatable.")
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
      names = "--other-journal",
      paramLabel = "FOLDER",
      description =
          "The journal of the other side of a failover, instead of the one in tasuki.yml.")
  Optional<Path> otherFolder = Optional.empty();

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
    List<String> trusted = trusted(keys, this);
    ExitCode verified = verify(store, configuration, trusted);
    return verified == ExitCode.DONE && knowsSigner(this, trusted) ? ExitCode.DONE : ExitCode.NO;
  }

  /** Says so if there is no key to compare with, since a forger signs with a key of their own. */
  static boolean knowsSigner(TerminalCommand command, List<String> trusted) {
    if (trusted.isEmpty()) {
      command.terminal().complain(command.text("cli.audit.unverified"));
    }
    return !trusted.isEmpty();
  }

  private ExitCode verify(
      JournalStore store, Optional<TasukiConfiguration> configuration, List<String> trusted)
      throws IOException {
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
    Optional<JournalStore> other = otherJournal(otherFolder, configuration);
    if (other.isEmpty()) {
      return tell(this, output, found, found.flaws(), lines);
    }
    try (JournalStore second = other.get()) {
      return tell(together(store, found, second, trusted), lines);
    }
  }

  /** The result of this side's journal, with the flaws of both. */
  record Together(
      long entries,
      String head,
      List<String> keys,
      @JsonSerialize(contentUsing = ToStringSerializer.class) List<Text> flaws,
      Optional<JournalVerification.Result> other,
      @JsonSerialize(contentUsing = ToStringSerializer.class) List<Text> gaps) {}

  /** A journal that is away or has not arrived yet is a gap, and not a flaw. */
  private static Together together(
      JournalStore store, JournalVerification.Result own, JournalStore other, List<String> keys) {
    List<Text> flaws = new ArrayList<>(own.flaws());
    Optional<JournalVerification.Result> found = Optional.empty();
    List<Text> gaps;
    try {
      if (other.lastSegment() > 0) {
        found = Optional.of(JournalVerification.of(other, keys, List.of()));
        found.get().flaws().forEach(flaw -> flaws.add(Text.of("failover.other-flaw", flaw)));
      }
      gaps = flaws.isEmpty() ? FailoverGaps.between(store, other) : List.of();
    } catch (IOException | UncheckedIOException e) {
      gaps = List.of(Text.of("failover.gap.unread", e));
    }
    return new Together(own.entries(), own.head(), own.keys(), flaws, found, gaps);
  }

  private ExitCode tell(Together both, List<String> ofOwn) {
    List<String> lines = new ArrayList<>(ofOwn);
    both.other().ifPresent(it -> lines.add(text("cli.audit.other", it.entries(), it.head())));
    both.gaps().forEach(gap -> lines.add(text("cli.audit.gap", gap.in(terminal().language()))));
    if (both.gaps().isEmpty()) {
      lines.add(text("cli.audit.no-gap"));
    }
    return tell(this, output, both, both.flaws(), lines);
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
