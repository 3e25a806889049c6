package dev.tasuki.e2e.upgrade;

import static dev.tasuki.e2e.upgrade.ProductClasses.named;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.journal.chain.StoredEntry;
import dev.tasuki.protocol.doctor.CheckupReport;
import dev.tasuki.protocol.doctor.PollReport;
import dev.tasuki.runbook.copy.Origin;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** Writers leave out what is absent or empty, so every reader has to do without it. */
final class StoredFilesTest {
  private static final RecordSamples SAMPLES =
      new RecordSamples(
          Map.of(
              "ApiObject",
              List.of(
                  Json.read("{\"kind\":\"Pod\",\"metadata\":{\"name\":\"a\"}}", ApiObject.class)),
              "Object",
              List.of("a", Map.of(), List.of()),
              "Head.entries",
              List.of(new RecordSamples(Map.of()).of(StoredName.typeOf(named("SignedHead.Item")))),
              "Series.times",
              List.of(List.of(1L)),
              "Series.values",
              List.of(List.of(1.5), List.of(0.0)),
              "Origin.runbook",
              List.of("a"),
              "Origin.id",
              List.of("a"),
              "Origin.files",
              List.of(new TreeMap<>(Map.of("a.yaml", "")))));

  static Stream<String> files() {
    return StoredRoots.files().keySet().stream();
  }

  @ParameterizedTest
  @MethodSource("files")
  void aFileIsReadAsItWasWrittenWhicheverFieldIsAbsent(String name, @TempDir Path folder)
      throws IOException {
    JavaType type = Objects.requireNonNull(StoredRoots.files().get(name));
    List<?> samples = SAMPLES.of(type);

    assertThat(samples).hasSizeGreaterThan(1);
    for (Object sample : samples) {
      assertThat(writeAndRead(sample, folder)).as(Json.write(sample)).isEqualTo(sample);
    }
  }

  @Test
  void noReaderDemandsEveryField() {
    assertThat(ProductClasses.using("FAIL_ON_(NULL|MISSING)_CREATOR_PROPERTIES"))
        .as("check required fields in the record's constructor instead")
        .isEmpty();
  }

  /** A file whose reader does more than the shared mapper needs a case here. */
  private static Object writeAndRead(Object value, Path folder) throws IOException {
    Path file = folder.resolve("file.json");
    return switch (value) {
      case Snapshot snapshot -> throughFile(snapshot, file);
      case StoredEntry entry -> StoredEntry.read(Json.write(entry));
      case Origin origin -> Origin.read(Files.writeString(file, origin.json())).orElseThrow();
      case CheckupReport report -> CheckupReport.read(Files.writeString(file, Json.write(report)));
      case PollReport report -> {
        report.write(new PayloadFolder(folder), "main");
        yield PollReport.read(new PayloadFolder(folder), "main").orElseThrow();
      }
      default -> Json.read(Json.write(value), value.getClass());
    };
  }

  private static Object throughFile(Snapshot snapshot, Path path) {
    Class<?> type = named("SnapshotFile");
    Object file = RecordSamples.create(type, path, Locale.ENGLISH);
    ReflectionSupport.invokeMethod(
        ReflectionSupport.findMethod(type, "write", Snapshot.class).orElseThrow(), file, snapshot);
    return requireNonNull(
        ReflectionSupport.invokeMethod(
            ReflectionSupport.findMethod(type, "read").orElseThrow(), file));
  }
}
