package dev.tasuki.journal.store;

import dev.tasuki.configuration.FailoverSettings;
import dev.tasuki.configuration.FileState;
import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.chain.ChainedJournal;
import dev.tasuki.journal.chain.JournalIds;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.UsedIds;
import dev.tasuki.runs.signature.LineKey;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** Opens the journal that a tasuki.yml names. */
public final class Journals {
  /** Two such waits fit within the ten-second timeout of a workflow task. */
  private static final Duration PATIENCE = Duration.ofSeconds(4);

  private Journals() {}

  /** Connects on first use. */
  public static JournalStore store(JournalSettings.Location location, Secrets secrets) {
    return switch (location) {
      case JournalSettings.InFolder at -> new JournalFolder(at.folder());
      case JournalSettings.InS3 at -> new JournalBucket(at, secrets);
      case JournalSettings.InPostgresql at -> new JournalTable(at, secrets);
    };
  }

  /** The journal of the other side of a failover, if tasuki.yml names it. Never write to it. */
  public static Optional<JournalStore> otherStore(
      TasukiConfiguration configuration, Secrets secrets) {
    return configuration
        .failover()
        .flatMap(FailoverSettings::otherJournal)
        .map(at -> store(at, secrets));
  }

  /**
   * The journal of a process, whose first entry is the configuration. Each reload adds one.
   *
   * @param role {@code starter} or {@code worker}
   * @throws RunbookException {@code KEY_UNUSABLE}, {@code SECRET_UNRESOLVED}
   */
  public static Journal open(
      String role, TasukiConfiguration configuration, Secrets secrets, InstantSource clock) {
    if (configuration.journal().isEmpty()) {
      return Journal.NONE;
    }
    JournalSettings settings = configuration.journal().get();
    String name = role + "-" + UUID.randomUUID().toString().substring(0, 13);
    ChainedJournal.Writer writer =
        new ChainedJournal.Writer(
            name,
            key(settings, secrets),
            List.copyOf(settings.verifying().values()),
            settings.holds(),
            PATIENCE,
            clock);
    Journal journal =
        new ChainedJournal(store(settings.location(), secrets), writer, settings.spool());
    Consumer<FileState> keep =
        state -> journal.keep(entry(name, state, details(configuration, settings, state), clock));
    configuration.live().onChange(keep);
    keep.accept(configuration.live().state());
    return journal;
  }

  private static JournalEntry entry(
      String process, FileState state, Map<String, Object> details, InstantSource clock) {
    Map<String, Object> all = new TreeMap<>(details);
    StringBuilder text = new StringBuilder(process + " " + state.inForce());
    state.reloaded().ifPresent(_ -> text.append(" reloaded"));
    state
        .refused()
        .ifPresent(why -> {
          all.put("refused", why);
          text.append("; a changed file is refused: ").append(why);
        });
    if (!state.needsRestart().isEmpty()) {
      all.put("needsRestart", state.needsRestart());
      text.append("; needs a restart: ").append(String.join(", ", state.needsRestart()));
    }
    return JournalEntry.of("configuration", clock.instant(), "", text.toString(), all);
  }

  /** The ids that the journal has; it begins to read them at once. */
  public static UsedIds usedIds(TasukiConfiguration configuration, Secrets secrets) {
    return configuration
        .journal()
        .<UsedIds>map(at -> new JournalIds(store(at.location(), secrets), System::nanoTime))
        .orElse(UsedIds.NONE);
  }

  static LineKey key(JournalSettings settings, Secrets secrets) {
    return settings
        .signing()
        .map(signing -> new LineKey(signing.id(), secrets.find(signing.key())))
        .filter(key -> settings.verifying().containsValue(key.publicText()))
        .orElseThrow(
            () -> new RunbookException(RunbookError.KEY_UNUSABLE, Text.of("journal.bad-key")));
  }

  /** What says who may do what. Tokens, addresses and references to secrets stay out. */
  private static Map<String, Object> details(
      TasukiConfiguration configuration, JournalSettings settings, FileState state) {
    Map<String, Object> groups = new TreeMap<>();
    configuration
        .live()
        .written()
        .people()
        .groups()
        .forEach((name, group) -> groups.put(name, group.members()));
    Map<String, Object> environments = new TreeMap<>();
    configuration
        .clusters()
        .forEach((name, cluster) -> environments.put(name, cluster.environment()));
    configuration
        .accounts()
        .forEach((name, account) -> environments.put(name, account.environment()));
    return Map.of(
        "file",
        state.inForce(),
        "members",
        List.copyOf(configuration.people().members().keySet()),
        "version",
        Release.VERSION,
        "policy",
        configuration.policy(),
        "groups",
        groups,
        "environments",
        environments,
        "starterKeys",
        configuration.keys().verifying(),
        "reviewerKeys",
        configuration.keys().reviewing(),
        "journalKeys",
        settings.verifying(),
        "holds",
        settings.holds());
  }
}
