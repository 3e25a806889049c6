package dev.tasuki.starter.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.journal.store.KeptRunbooks;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.starter.library.git.RemoteBranch;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files that a library begins with, and where it gets others. */
record Beginning(
    RunbookSource source, SharedCopy copy, SharedCopy lastGood, Supplier<RunbookFiles> files) {
  private static final Logger LOG = LoggerFactory.getLogger(LibraryRunbooks.class);
  private static final String PRODUCTION = "production";

  /** Begins with the last good commit, so that no Git server is needed for a restart. */
  static Beginning ofBranch(
      TasukiConfiguration configuration, Secrets secrets, Optional<SharedStore> store) {
    SharedCopy copy =
        new SharedCopy(
            store.map(at -> new KeptRunbooks(at, configuration)),
            configuration,
            secrets,
            Instant.MIN);
    return new Beginning(
        RunbookSource.branch(new RemoteBranch(configuration, secrets)),
        copy,
        lastGood(configuration, secrets, Optional.empty()),
        () -> copy.newer().orElse(RunbookFiles.NONE));
  }

  /** Reads the folders, unless they have been read since {@code keptSince}. */
  static Beginning ofFolders(
      TasukiConfiguration configuration,
      Secrets secrets,
      Optional<SharedStore> store,
      Optional<Instant> keptSince) {
    warnUnreviewed(configuration);
    Instant now = Instant.now();
    SharedCopy copy =
        new SharedCopy(
            store.map(at -> new KeptRunbooks(at, configuration)),
            configuration,
            secrets,
            keptSince.orElse(now));
    Supplier<RunbookFiles> read =
        () -> {
          RunbookFiles files = RunbookFiles.read(configuration);
          keptSince.ifPresent(_ -> copy.keep(files, now));
          return files;
        };
    return new Beginning(
        RunbookSource.folders(configuration),
        copy,
        lastGood(configuration, secrets, store),
        () -> copy.newer().orElseGet(read));
  }

  /** Shares no reload. A bundle is verified at once, so that a damaged one stops the start. */
  static Beginning local(
      TasukiConfiguration configuration, Secrets secrets, Optional<SharedStore> store) {
    SharedCopy none = new SharedCopy(Optional.empty(), configuration, secrets, Instant.MIN);
    if (configuration.bundle().isEmpty()) {
      return new Beginning(
          RunbookSource.folders(configuration),
          none,
          none,
          () -> KeptRunbooks.orLocal(configuration, secrets));
    }
    RunbookSource source = RunbookSource.bundle(configuration.bundle().get(), configuration);
    RunbookFiles verified = source.look(true).orElseThrow();
    return new Beginning(source, none, lastGood(configuration, secrets, store), () -> verified);
  }

  private static SharedCopy lastGood(
      TasukiConfiguration configuration, Secrets secrets, Optional<SharedStore> store) {
    // Writing would create a folder that is missing, and hide that its volume is not mounted.
    boolean mounted = configuration.evidence().folder().map(Files::isDirectory).orElse(true);
    return new SharedCopy(
        store.filter(_ -> mounted).map(at -> KeptRunbooks.lastGood(at, configuration)),
        configuration,
        secrets,
        Instant.MIN);
  }

  static void warnUnreviewed(TasukiConfiguration configuration) {
    boolean production =
        Stream.concat(
                configuration.clusters().values().stream().map(ClusterSettings::environment),
                configuration.accounts().values().stream().map(Account::environment))
            .anyMatch(PRODUCTION::equals);
    if (production && configuration.branch().isEmpty() && !configuration.runbooks().isEmpty()) {
      LOG.warn(
          "runbooks come from folders, and whoever can write there changes what runs in production;"
              + " have them reviewed and signed (tasuki bundle FOLDER --key FILE --key-id ID --out"
              + " FILE), and write runbooks: { bundle: FILE } into tasuki.yml (docs/operate/security.md)");
    }
  }
}
