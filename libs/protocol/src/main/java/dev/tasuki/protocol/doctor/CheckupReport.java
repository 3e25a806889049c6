package dev.tasuki.protocol.doctor;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.time.LoadAwareDeadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** What one process found, for the command line that started it. */
public record CheckupReport(List<Diagnosis> diagnoses) {
  /** An API server that is away takes three seconds, and one that hangs fifteen. */
  private static final Duration ONE_TRY = Duration.ofSeconds(60);

  private static final Duration FOR_TIMEOUTS = Duration.ofSeconds(30);

  public CheckupReport {
    diagnoses = List.copyOf(diagnoses);
  }

  /** Runs the checks and writes their report, and meanwhile which of them are {@link #pending}. */
  public static void write(Path file, List<? extends Checkup> checkups, Locale language)
      throws IOException {
    List<Diagnosis> found =
        new Checkups(ONE_TRY, language)
            .runAndConfirm(
                checkups, LoadAwareDeadline.after(FOR_TIMEOUTS), parts -> notePending(file, parts));
    Files.writeString(file, Json.write(new CheckupReport(found)));
  }

  /** The parts that the report in this file still waits for; none before its checks have begun. */
  public static List<String> pending(Path file) {
    try {
      return Files.exists(pendingFile(file)) ? Files.readAllLines(pendingFile(file)) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes the report, and what was written beside it. */
  public static void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
    Files.deleteIfExists(pendingFile(file));
  }

  private static void notePending(Path file, List<String> parts) {
    try {
      Files.write(pendingFile(file), parts);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path pendingFile(Path file) {
    return file.resolveSibling(file.getFileName() + ".pending");
  }

  /**
   * Reads what {@link #write} wrote.
   *
   * @throws IllegalArgumentException when the file holds no report, or half of one
   */
  public static CheckupReport read(Path file) throws IOException {
    return Json.read(Files.readString(file), CheckupReport.class);
  }
}
