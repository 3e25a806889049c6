package dev.tasuki.protocol.doctor;

import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What one process found, for the command line that started it. */
public record CheckupReport(List<Diagnosis> diagnoses) {
  public CheckupReport {
    diagnoses = List.copyOf(diagnoses);
  }

  public void write(Path file) throws IOException {
    Files.writeString(file, Json.write(this));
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
