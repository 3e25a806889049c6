package dev.tasuki.journal.chain;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.problem.CauseText;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** Says why a store or the spool failed. Their messages hold neither entries nor credentials. */
public final class StoreFailures {
  private StoreFailures() {}

  /** One bounded line, which stays the same for as long as the cause does. */
  public static String text(Exception failure) {
    return JournalEntry.line(
        switch (failure) {
          case NoSuchFileException gone -> "\"%s\" does not exist".formatted(gone.getFile());
          // Its message names a temporary file, another one with each attempt.
          case FileSystemException other -> CauseText.of(other);
          default ->
              Objects.requireNonNullElseGet(failure.getMessage(), () -> CauseText.of(failure));
        });
  }
}
