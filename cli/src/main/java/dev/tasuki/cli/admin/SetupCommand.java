package dev.tasuki.cli.admin;

import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.settings.EditedYaml;
import dev.tasuki.cli.settings.InstallationKeys;
import dev.tasuki.cli.settings.SettingsFile;
import dev.tasuki.cli.settings.WriteOption;
import dev.tasuki.configuration.EvidenceSettings;
import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.Protections;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.PayloadCopy;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.doctor.OperatorLines;
import dev.tasuki.runs.view.RunAttribute;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "setup",
    description = {
      "Creates the keys, the journal, the payload store and the search attribute in Temporal.",
      "It adds what a new or an existing installation lacks, and replaces no key."
    })
public final class SetupCommand extends ConfiguredCommand {
  private static final String HEAP = "96m";

  @Option(
      names = "--print",
      description = "Only prints the commands that prepare Temporal, for its administrator.")
  boolean print;

  @Option(
      names = "--values",
      paramLabel = "FILE",
      description = "Adds the keys to these values of the Helm chart, instead of tasuki.yml.")
  Optional<Path> values = Optional.empty();

  @Mixin WriteOption write = new WriteOption();

  /** The created paths, kept to warn about their ownership if setup runs as root. */
  private final List<String> created = new ArrayList<>();

  @Override
  public ExitCode execute() throws IOException {
    if (values.isPresent()) {
      return setUpChart(values.get());
    }
    Path file = file();
    TasukiConfiguration configuration = terminal().configuration(file);
    if (print) {
      terminal().print(lines(new OperatorLines(configuration.temporal())));
      return ExitCode.DONE;
    }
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
    boolean complete = complete(file, configuration);
    if (!created.isEmpty() && DoctorText.ROOT.equals(System.getProperty("user.name"))) {
      tell("cli.setup.root", String.join(" ", created));
    }
    // The embedded Temporal gets its search attribute when it starts, and may not be running.
    ExitCode temporal =
        configuration.temporal().database().isPresent()
            ? ExitCode.DONE
            : ApplicationCommand.exit(
                work(Program.NAMESPACE_SETUP, HEAP, List.of(file.toString())));
    return copied && complete ? temporal : ExitCode.NO;
  }

  private ExitCode setUpChart(Path file) throws IOException {
    if (print || config != null || !write.isAllowed()) {
      throw wrongUsage("cli.setup.values.alone");
    }
    if (!Files.isRegularFile(file)) {
      throw wrongUsage("cli.setup.values.invalid", file);
    }
    new ChartSetup(this, file).run();
    return ExitCode.DONE;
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

  /** Adds or prints the keys and stores that the file lacks. False if the user has to act first. */
  private boolean complete(Path file, TasukiConfiguration configuration) throws IOException {
    Instant now = terminal().clock().instant();
    Keys present = configuration.keys();
    Optional<Text> missing = Protections.missing(configuration, now);
    // New keys in a worker's file would differ from those of the starter.
    boolean ofWorker = present.signing().isEmpty() && !present.verifying().isEmpty();
    if (ofWorker || !Files.isWritable(file.resolveSibling(""))) {
      if (missing.isPresent()) {
        tell(ofWorker ? "cli.setup.worker" : "cli.setup.read-only", file);
      } else {
        tell("cli.setup.key.there", file);
      }
      return missing.isEmpty();
    }
    if (configuration.journal().isEmpty() && configuration.evidence().s3().isPresent()) {
      tell("cli.setup.journal.where", file);
      return false;
    }
    Optional<SettingsFile> settings = write.fileOf(this);
    InstallationKeys keys = InstallationKeys.beside(file);
    keys.complete(new EditedYaml(Files.readString(file)).tree(), now);
    addStores(keys, file, configuration);
    if (keys.isEmpty()) {
      tell("cli.setup.key.there", file);
      return true;
    }
    keys.files().values().stream()
        .limit(1)
        .forEach(key -> created.add(String.valueOf(key.getParent())));
    if (settings.isPresent()) {
      settings.get().prepare(keys::addTo).write();
      tellAdded(keys, file);
    } else {
      tellKeys(keys);
      tell("cli.setup.key.lines", file);
      terminal().print("\n" + keys.addTo(new EditedYaml("")).text() + "\n");
    }
    if (!present.verifying().isEmpty()) {
      tell("cli.setup.restart");
    }
    return true;
  }

  /** The folders come first, because a running server restarts as soon as its file names them. */
  private void addStores(InstallationKeys keys, Path file, TasukiConfiguration configuration)
      throws IOException {
    Path payloads = configuration.evidence().folder().orElse(file.resolveSibling("data/evidence"));
    if (configuration.evidence().equals(EvidenceSettings.NONE)) {
      folder(payloads, true);
      keys.put(List.of("evidence", "folder"), written(payloads, file));
    }
    Optional<JournalSettings> journal = configuration.journal();
    if (journal.isEmpty()) {
      folder(payloads.resolveSibling("journal"), true);
      keys.put(List.of("journal", "folder"), written(payloads.resolveSibling("journal"), file));
      tell("cli.setup.folder.shared");
    } else if (journal.get().verifying().isEmpty()
        && journal.get().location() instanceof JournalSettings.InFolder(Path place)) {
      // Once a journal has a key, a missing folder may be a file system that is not mounted.
      folder(place, true);
    }
  }

  private static String written(Path folder, Path file) {
    Path base = file.resolveSibling("");
    return (folder.startsWith(base) ? base.relativize(folder) : folder).toString();
  }

  void tellAdded(InstallationKeys keys, Path file) throws IOException {
    tellKeys(keys);
    tell("cli.setup.key.added", file);
  }

  private void tellKeys(InstallationKeys keys) throws IOException {
    keys.files()
        .forEach((kind, key) ->
            tell(
                kind.equals(InstallationKeys.STARTER)
                    ? "cli.setup.key.made"
                    : "cli.setup.key.shared",
                key));
    if (keys.files().containsKey(InstallationKeys.JOURNAL)) {
      tell("cli.setup.key.public", keys.publicKey(InstallationKeys.JOURNAL));
    }
    keys.deadline().ifPresent(time -> tell("cli.setup.deadline", time));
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

  void tell(String key, Object... arguments) {
    terminal().print(text(key, arguments) + "\n");
  }
}
