package dev.tasuki.starter.file;

import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.runs.file.FileHolder;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.function.Predicate;

/** Takes users' files, and hands them to the runs that are started with them. */
@Singleton
public final class FileUploads {
  private static final int EARLIER_RUNS = 20;

  private final FileStore store;
  private final Journal journal;
  private final Clock clock;

  FileUploads(PayloadStores payloads, Journal journal, Clock clock) {
    this.store = new FileStore(payloads.store());
    this.journal = journal;
    this.clock = clock;
  }

  /**
   * Stores a file, with which only this person can start a first run.
   *
   * @throws RunbookException as {@link FileStore#put}
   */
  public FileReference take(Person person, String name, byte[] content) {
    return store.put(name, content, FileHolder.uploader(person.name()));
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
      boolean allowed =
          start.alert().isEmpty()
              && (store.isHeldBy(file, FileHolder.uploader(person.name()))
                  || store.runsStartedWith(file, EARLIER_RUNS).stream().anyMatch(mayView));
      if (!allowed) {
        throw new RunbookException(
            RunbookError.PARAMETER_INVALID,
            Text.of("attachment.not-uploaded", given.field(), file.name()));
      }
    }
  }

  /** Makes the files of a checked start those of its run, and part of its evidence. */
  public void handOver(RunStart start) {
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
