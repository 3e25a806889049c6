package dev.tasuki.starter.file;

import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.file.FileHolder;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Takes users' files, and hands them to the runs that are started with them. */
@Singleton
public final class FileUploads {
  private static final int EARLIER_RUNS = 20;

  private final FileStore store;
  private final UnusedUploads unused;
  private final Allowances allowances;
  private final Journal journal;
  private final Clock clock;

  FileUploads(PayloadStores payloads, Allowances allowances, Journal journal, Clock clock) {
    this.store = payloads.files();
    this.unused = new UnusedUploads(store, clock);
    this.allowances = allowances;
    this.journal = journal;
    this.clock = clock;
  }

  /**
   * Stores a file, with which only this person can start a first run.
   *
   * @param content is read only if the person may upload
   * @throws RunbookException {@code NOT_ALLOWED}, and as {@link UnusedUploads#add}
   */
  public FileReference take(Person person, String name, Supplier<byte[]> content) {
    if (!allowances.mayStartAnything(person)) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("attachment.no-right", person.name()));
    }
    byte[] bytes = content.get();
    // Otherwise, uploads at the same moment would each find room in the quota.
    synchronized (this) {
      return unused.add(person.name(), name, bytes);
    }
  }

  @Scheduled(initialDelay = "10m", fixedDelay = "1h")
  void deleteExpired() {
    if (store.store().isPresent()) {
      unused.deleteExpired();
    }
  }

  /**
   * Checks that the person has uploaded each file, or may view a run that was started with it, as
   * when they run that again. The refusal does not tell whether the file exists.
   *
   * @throws RunbookException {@code PARAMETER_INVALID}
   */
  public void check(Person person, RunStart start, Predicate<String> mayView) {
    for (RunFile given : RunFile.among(start.parameters())) {
      FileReference file = given.reference();
      if (file.secret()) {
        throw new RunbookException(
            RunbookError.PARAMETER_INVALID,
            Text.of("attachment.secret-as-parameter", given.field(), file.name()));
      }
      boolean allowed =
          start.alert().isEmpty()
              && (store.isHeldBy(file, FileHolder.uploader(person.name()))
                  || (store.store().isPresent() && unused.has(person.name(), file))
                  || store.runsStartedWith(file, EARLIER_RUNS).stream().anyMatch(mayView));
      if (!allowed) {
        throw new RunbookException(
            RunbookError.PARAMETER_INVALID,
            Text.of("attachment.not-uploaded", given.field(), file.name()));
      }
    }
  }

  /** Keeps the uploads of a checked start from expiring. */
  public void keep(RunStart start) {
    RunFile.among(start.parameters())
        .forEach(given -> unused.keep(start.accountable().name(), given.reference()));
  }

  /** Makes the files of a checked start those of its run, and part of its evidence. */
  public void handOver(RunStart start) {
    keep(start);
    for (ScriptFolder named : start.runbook().pin().folders()) {
      Optional.ofNullable(start.runbook().folders().get(named.digest()))
          .ifPresent(store::putFolder);
    }
    for (RunFile given : RunFile.among(start.parameters())) {
      store.grant(given.reference(), FileHolder.startedWith(start.id()));
      journal.keep(
          RunEntries.file(
              given,
              start.id(),
              start.runbook().definition().id(),
              start.target().name(),
              clock.instant()));
    }
  }
}
