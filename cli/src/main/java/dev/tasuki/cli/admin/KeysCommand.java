package dev.tasuki.cli.admin;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.CommandGroup;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.cli.settings.KeyEntries;
import dev.tasuki.cli.settings.SettingsFile;
import dev.tasuki.cli.settings.WriteOption;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.SigningKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "keys",
    description = "Creates signing and encryption keys.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = KeysCommand.New.class)
public final class KeysCommand extends CommandGroup {

  @Command(
      name = "new",
      description = "Writes a private key that only its owner can read, and adds it to tasuki.yml.")
  static final class New extends ConfiguredCommand {
    @Option(
        names = "--id",
        paramLabel = "ID",
        description = "The key's id. Default: starter- or reviewer-, then today's date.")
    Optional<String> id = Optional.empty();

    @Option(
        names = "--file",
        paramLabel = "FILE",
        description = "Where to write the private key. Default: ID.key.")
    Optional<Path> file = Optional.empty();

    @Option(
        names = "--reviewing",
        description = "Creates a reviewer's key, which signs runbook bundles (tasuki bundle).")
    boolean reviewing;

    @Option(
        names = "--history",
        description =
            "Creates the key with which starters and workers authenticate and encrypt Temporal's data.")
    boolean history;

    @Option(
        names = "--journal",
        description = "Creates the key with which starters and workers sign the journal.")
    boolean journal;

    @Mixin WriteOption write = new WriteOption();

    @Override
    public ExitCode execute() throws IOException {
      if (Stream.of(history, reviewing, journal).filter(given -> given).count() > 1) {
        throw wrongUsage("cli.keys.one-kind");
      }
      String name =
          id.orElseGet(() ->
              kind() + "-" + LocalDate.ofInstant(terminal().clock().instant(), ZoneOffset.UTC));
      if (!name.matches("[a-z0-9][a-z0-9._-]{0,62}")) {
        throw wrongUsage("cli.keys.id", name);
      }
      Path target = file.orElseGet(() -> Path.of(name + ".key")).toAbsolutePath().normalize();
      if (journal && Files.exists(target) && showKeyInUse(target)) {
        return ExitCode.DONE;
      }
      if (Files.exists(target)) {
        throw new CliException(ExitCode.NO, text("cli.new.exists", target));
      }
      Optional<SettingsFile> settings = write.fileOf(this);
      if (settings.isPresent()) {
        add(settings.get(), new KeyEntries(name, target, settings.get().file()));
        return ExitCode.DONE;
      }
      if (history) {
        SecretFile.write(target, HistoryKey.newText());
        terminal()
            .print(text("cli.keys.history", target) + "\n\nkeys:\n" + historyLines(name, target));
        return ExitCode.DONE;
      }
      SigningKeys keys = SigningKeys.make(name);
      SecretFile.write(target, keys.privateText());
      if (journal) {
        terminal()
            .print(
                text("cli.keys.journal", target)
                    + "\n\n"
                    + starterLines(name, target, keys.publicText())
                        .replaceFirst("keys:", "journal:"));
        return ExitCode.DONE;
      }
      terminal().print(text(reviewing ? "cli.keys.reviewing" : "cli.keys.done", target) + "\n\n");
      terminal().print(lines(name, target, keys.publicText()));
      return ExitCode.DONE;
    }

    /** False unless the file is the journal's key already, as it is after {@code tasuki setup}. */
    private boolean showKeyInUse(Path target) {
      Optional<String> publicKey =
          found()
              .map(terminal()::configuration)
              .flatMap(TasukiConfiguration::journal)
              .flatMap(settings ->
                  settings
                      .signing()
                      .filter(key -> key.key().text().equals("file:" + target))
                      .map(key -> settings.verifying().get(key.id())));
      publicKey.ifPresent(key ->
          terminal()
              .print(text("cli.keys.in-use", target) + "\n" + text("cli.keys.public", key) + "\n"));
      return publicKey.isPresent();
    }

    private void add(SettingsFile settings, KeyEntries key) throws IOException {
      TasukiConfiguration before = terminal().configuration(settings.file());
      SigningKeys pair = SigningKeys.make(key.id());
      SettingsFile.Edit edit =
          settings.prepare(text -> added(text, before, key, pair.publicText()));
      SecretFile.write(key.file(), history ? HistoryKey.newText() : pair.privateText());
      edit.write();
      terminal().show(text("cli.keys.added", key.file(), key.id(), settings.file()) + "\n");
      if (!history) {
        terminal().print(text("cli.keys.public", pair.publicText()) + "\n");
      }
      if (journal && before.journal().isEmpty()) {
        SecretFile.folder(journalFolder(before));
        terminal().show(text("cli.keys.journal-folder", journalFolder(before)) + "\n");
      }
      terminal().show(text("cli.keys.next." + kind()) + "\n");
      inUse(before).ifPresent(setting -> terminal().show(text("cli.keys.rotate", setting) + "\n"));
    }

    private EditedYaml added(
        EditedYaml text, TasukiConfiguration before, KeyEntries key, String publicKey) {
      if (history) {
        return key.addHistory(text);
      }
      if (reviewing) {
        return key.addReviewing(text, publicKey);
      }
      EditedYaml stored =
          journal && before.journal().isEmpty()
              ? text.putIfAbsent(List.of("journal", "folder"), journalFolder(before).toString())
              : text;
      return key.addSigning(stored, journal ? "journal" : "keys", publicKey);
    }

    private Path journalFolder(TasukiConfiguration configuration) {
      return configuration.evidence().folder().orElseGet(this::file).resolveSibling("journal");
    }

    /** The setting that still names an earlier key of this kind. */
    private Optional<String> inUse(TasukiConfiguration before) {
      if (history) {
        return before.keys().history().map(_ -> "keys.history.current");
      }
      if (journal) {
        return before.journal().filter(it -> !it.verifying().isEmpty()).map(_ -> "journal.signing");
      }
      return Optional.of("keys.signing")
          .filter(_ -> !reviewing && !before.keys().verifying().isEmpty());
    }

    private String kind() {
      if (journal) {
        return "journal";
      }
      return history ? "history" : reviewing ? "reviewer" : "starter";
    }

    private String lines(String name, Path target, String publicText) {
      return reviewing
          ? """
          keys:
            reviewing:
              - { id: %s, public: "%s" }
          """
              .formatted(name, publicText)
          : starterLines(name, target, publicText);
    }
  }

  /** What a starter's new key is to tasuki.yml. */
  private static String starterLines(String name, Path target, String publicText) {
    return """
    keys:
      signing: { id: %s, key: "file:%s" }
      verifying:
        - { id: %s, public: "%s" }
    """
        .formatted(name, target, name, publicText);
  }

  /** What a new history key is to tasuki.yml, below {@code keys}. */
  private static String historyLines(String name, Path target) {
    return """
    history:
      current: %1$s
      known:
        - { id: %1$s, key: "file:%2$s" }
    """
        .formatted(name, target)
        .indent(2);
  }
}
