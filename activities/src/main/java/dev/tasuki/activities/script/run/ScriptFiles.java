package dev.tasuki.activities.script.run;

import com.google.common.collect.Iterables;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.script.CarriedFile;
import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.catalogue.script.DeclaredOutput;
import dev.tasuki.catalogue.script.ScriptInput;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.runs.file.FileHolder;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.runs.file.SecretFiles;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives scripts the files of their own run, and keeps those that they return as evidence. */
public final class ScriptFiles {
  public static final ScriptFiles NONE =
      new ScriptFiles(FileStore.NONE, Journal.NONE, InstantSource.system());

  /** The scripts of a loop would otherwise each hold a file in memory. */
  private static final int AT_ONCE = 8;

  private static final Duration BETWEEN_TRIES = Duration.ofMillis(100);
  private static final Duration TO_REPORT = Duration.ofSeconds(10);

  private final FileStore store;
  private final Journal journal;
  private final InstantSource clock;
  private final Semaphore transfers = new Semaphore(AT_ONCE);

  public ScriptFiles(FileStore store, Journal journal, InstantSource clock) {
    this.store = store;
    this.journal = journal;
    this.clock = clock;
  }

  /**
   * The files of a step, by variable.
   *
   * @throws RunbookException {@code NOT_ALLOWED} for a file of another run, {@code
   *     CONFIGURATION_INVALID} if this worker could not read its files or keep those it returns
   */
  SortedMap<String, CarriedFile> of(ScriptInput input, Attempt attempt) {
    if (input.returnsFiles() || !input.givenFiles().isEmpty()) {
      store.checkConfigured();
    }
    if (returnsSecret(input)) {
      secretsOf(attempt).checkConfigured();
    }
    SortedMap<String, CarriedFile> files = new TreeMap<>();
    input
        .givenFiles()
        .forEach((variable, file) ->
            files.put(
                variable,
                file.secret()
                    ? secret(variable, file, attempt)
                    : ordinary(variable, file, attempt)));
    return files;
  }

  static boolean returnsSecret(ScriptInput input) {
    return input.declaredOutputs().values().stream()
        .anyMatch(output -> output.type() == DeclaredOutput.Type.SECRET_FILE);
  }

  private CarriedFile ordinary(String variable, FileReference file, Attempt attempt) {
    if (!store.isHeldBy(file, FileHolder.startedWith(root(attempt).workflowId()))
        && !store.isHeldBy(file, returnedIn(attempt))) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("attachment.of-other-run", file.name(), variable));
    }
    return new CarriedFile(file, () -> store.content(file));
  }

  private CarriedFile secret(String variable, FileReference file, Attempt attempt) {
    return secretsOf(attempt)
        .find(file)
        .map(content ->
            new CarriedFile(
                content.plain(),
                Iterables.transform(content.parts(), part -> inTime(part, attempt))))
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.NOT_ALLOWED,
                Text.of("attachment.secret-gone", file.name(), variable)));
  }

  /** Stores what a script has returned. A repeated attempt gets the same reference. */
  FileReference keep(Attempt attempt, String place, String output, String path, byte[] content) {
    return list(attempt, place, output, store.put(path, content, returnedIn(attempt)));
  }

  /** The same for a secret file, whose pieces are stored as {@code fetch} passes them on. */
  FileReference keepSecret(
      Attempt attempt, String place, ReturnedFile file, Consumer<Consumer<byte[]>> fetch) {
    SecretFiles.Writer writer = secretsOf(attempt).writer(attempt.call().run());
    fetch.accept(piece -> writer.add(inTime(piece, attempt)));
    return list(attempt, place, file.output(), writer.finish(file.path()));
  }

  private SecretFiles secretsOf(Attempt attempt) {
    List<RunReference> waiting = attempt.call().lineage().under();
    return new SecretFiles(
        store, root(attempt), waiting.isEmpty() ? attempt.call().run() : waiting.getLast());
  }

  /** Ends a long transfer once its attempt is cancelled, or is about to time out unexplained. */
  private static byte[] inTime(byte[] piece, Attempt attempt) {
    attempt.pause(Duration.ZERO);
    if (attempt.timeLeft().compareTo(TO_REPORT) < 0) {
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("attachment.too-slow"));
    }
    return piece;
  }

  /** Adds a stored file to the list of those that the run has returned, and to the journal. */
  private FileReference list(Attempt attempt, String place, String output, FileReference file) {
    ActionCall call = attempt.call();
    RunReference run = call.run();
    RunFile listed = RunFile.ofOutput(call.step(), place, output, file);
    store.addReturned(run.workflowId(), run.firstRunId(), listed);
    journal.keep(
        RunEntries.file(
            listed, run.workflowId(), run.runbook(), call.target().name(), clock.instant()));
    return file;
  }

  /** Waits until the worker has room for another file. */
  <T> T carrying(Attempt attempt, Supplier<T> transfer) {
    while (!transfers.tryAcquire()) {
      attempt.pause(BETWEEN_TRIES);
    }
    try {
      return transfer.get();
    } finally {
      transfers.release();
    }
  }

  private static FileHolder returnedIn(Attempt attempt) {
    RunReference root = root(attempt);
    return FileHolder.returnedIn(root.workflowId(), root.firstRunId());
  }

  private static RunReference root(Attempt attempt) {
    return attempt.proven().root().orElse(attempt.call().run());
  }
}
