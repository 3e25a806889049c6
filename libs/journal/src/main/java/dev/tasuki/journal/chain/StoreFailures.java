package dev.tasuki.journal.chain;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Says why a store or the spool failed. Their messages hold neither entries nor credentials. */
public final class StoreFailures {
  private StoreFailures() {}

  /** One bounded line, which stays the same for as long as the cause does. */
  public static Text text(Exception failure) {
    Text cause =
        switch (failure) {
          case NoSuchFileException gone -> Text.of("cause.gone", gone.getFile());
          // Its message names a temporary file, another one with each attempt.
          case FileSystemException other -> CauseText.of(other);
          default ->
              failure.getMessage() == null ? CauseText.of(failure) : CauseText.message(failure);
        };
    return cause.rewritten(JournalEntry::line);
  }
}
