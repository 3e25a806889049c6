package dev.tasuki.cli.admin;

import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.cli.settings.SettingsFile;
import dev.tasuki.cli.settings.WriteOption;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.PayloadCopy;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.doctor.OperatorLines;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.view.RunAttribute;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "setup",
    description = {
      "Creates Temporal search attributes, a signing key and folders.",
      "It adds what tasuki.yml needs, and changes nothing that exists."
    })
public final class SetupCommand extends ConfiguredCommand {
  private static final String HEAP = "96m";

  @Option(
      names = "--print",
      description = "Only prints the commands that prepare Temporal, for its administrator.")
  boolean print;

  @Mixin WriteOption write = new WriteOption();

  /** The created paths, kept to warn about their ownership if setup runs as root. */
  private final List<String> created = new ArrayList<>();

  @Override
  public ExitCode execute() throws IOException {
    Path file = file();
    TasukiConfiguration configuration = terminal().configuration(file);
    if (print) {
      terminal().print(lines(new OperatorLines(configuration.temporal())));
      return ExitCode.DONE;
    }
    key(file, configuration.keys());
    for (Path folder : configuration.runbooks()) {
      folder(folder, false);
    }
    Optional<Path> store = configuration.evidence().folder();
    boolean copied = true;
    if (store.isPresent() && configuration.evidence().s3().isPresent()) {
      copied = copy(store.get(), configuration);
    } else if (store.isPresent()) {
      folder(store.get(), true);
    }
    if (!created.isEmpty() && DoctorText.ROOT.equals(System.getProperty("user.name"))) {
      tell("cli.setup.root", String.join(" ", created));
    }
    ExitCode temporal =
        ApplicationCommand.exit(work(Program.NAMESPACE_SETUP, HEAP, List.of(file.toString())));
    return copied ? temporal : ExitCode.NO;
  }

  /** Whether the bucket has everything that the folder has. */
  private boolean copy(Path folder, TasukiConfiguration configuration) {
    tell("cli.setup.copy.begins", folder);
    try (PayloadStores payloads =
        PayloadStores.of(configuration, Secrets.of(terminal().environment()))) {
      PayloadCopy.Result result = payloads.copyToBucket().orElseThrow();
      result.damaged().forEach(file -> tell("cli.setup.copy.damaged", file));
      tell("cli.setup.copy.counts", result.copied(), result.alreadyThere());
      if (result.damaged().isEmpty()) {
        tell("cli.setup.copy.done");
      }
      return result.damaged().isEmpty();
    } catch (IOException e) {
      tell("cli.setup.copy.failed", CauseText.ofFile(e).in(terminal().language()));
      return false;
    }
  }

  private String lines(OperatorLines temporal) {
    StringBuilder lines = new StringBuilder(text("cli.setup.print.namespace")).append('\n');
    lines.append(temporal.create()).append('\n');
    lines.append(text("cli.setup.print.attributes")).append('\n');
    for (RunAttribute attribute : RunAttribute.values()) {
      lines.append(temporal.add(attribute)).append('\n');
    }
    return lines.toString();
  }

  /**
   * Creates a key only if the file names no keys at all. A worker's file has no signing key, and
   * needs none.
   */
  private void key(Path file, Keys keys) throws IOException {
    if (keys.signing().isPresent() || !keys.verifying().isEmpty()) {
      tell("cli.setup.key.there");
      return;
    }
    Path folder = file.resolveSibling("secrets");
    Path key = folder.resolve("starter.key");
    Path lines = folder.resolve("starter.key.yml");
    if (!Files.exists(key)) {
      String id = "starter-" + LocalDate.ofInstant(terminal().clock().instant(), ZoneOffset.UTC);
      SigningKeys made = SigningKeys.make(id);
      SecretFile.folder(folder);
      SecretFile.write(key, made.privateText());
      Files.writeString(
          lines, KeysCommand.starterLines(id, key, made.publicText()) + historyKey(folder));
      created.add(folder.toString());
      tell("cli.setup.key.made", key);
    } else if (Files.exists(lines)) {
      tell("cli.setup.key.unnamed", key);
    } else {
      tell("cli.setup.key.stranger", key);
      return;
    }
    Optional<SettingsFile> settings = write.fileOf(this);
    if (settings.isPresent()) {
      Map<String, Object> entries =
          Json.tree(new EditedYaml(Files.readString(lines)).tree().path("keys"));
      settings.get().prepare(text -> withKeys(text, entries)).write();
      tell("cli.setup.key.added", file);
      return;
    }
    tell("cli.setup.key.lines", file);
    terminal().print("\n" + Files.readString(lines) + "\n");
  }

  private static EditedYaml withKeys(EditedYaml settings, Map<String, Object> entries) {
    EditedYaml all = settings;
    for (Map.Entry<String, Object> entry : entries.entrySet()) {
      all = all.putIfAbsent(List.of("keys", entry.getKey()), entry.getValue());
    }
    return all;
  }

  /** Nothing runs yet, so proofs are required from the beginning. */
  private String historyKey(Path folder) throws IOException {
    Path key = folder.resolve("history.key");
    if (!Files.exists(key)) {
      SecretFile.write(key, HistoryKey.newText());
    }
    Instant now = terminal().clock().instant().truncatedTo(ChronoUnit.SECONDS);
    return KeysCommand.historyLines("history-1", key) + "    required-from: " + now + "\n";
  }

  private void folder(Path folder, boolean secret) throws IOException {
    if (Files.isDirectory(folder)) {
      tell("cli.setup.folder.there", folder);
    } else if (secret) {
      SecretFile.folder(folder);
      created.add(folder.toString());
      tell("cli.setup.folder.secret", folder, System.getProperty("user.name", ""));
    } else {
      Files.createDirectories(folder);
      tell("cli.setup.folder.made", folder);
    }
  }

  private void tell(String key, Object... arguments) {
    terminal().print(text(key, arguments) + "\n");
  }
}
