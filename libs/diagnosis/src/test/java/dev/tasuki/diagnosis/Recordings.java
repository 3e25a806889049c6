package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.catalogue.kubernetes.fixes.FixTable;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The cases of {@code faults/cases.yaml}, and the snapshots that real kubelets gave for them. */
final class Recordings {
  private static final Path FAULTS = Path.of("src/test/resources/faults");

  private static final Path REPORTED = Path.of("src/test/resources/reported");

  private static final Path SOFTWARE = Path.of("src/test/resources/software");

  private Recordings() {}

  static List<JsonNode> softwareCases() throws IOException {
    return casesIn(SOFTWARE);
  }

  /** A snapshot of real programs under traffic. */
  static Snapshot software(String name) {
    return read(SOFTWARE.resolve(name + ".json.gz"));
  }

  static List<JsonNode> reportedCases() throws IOException {
    return casesIn(REPORTED);
  }

  /** A snapshot that was written by hand after a report of a wrong answer. */
  static Snapshot reported(String name) {
    return read(REPORTED.resolve(name + ".json"));
  }

  /** With this JSON at a pointer, in the first object whose kind and name begin so. */
  static Snapshot setting(Snapshot snapshot, String id, String pointer, String value) {
    JsonPointer at = JsonPointer.compile(pointer);
    return editing(
        snapshot,
        id,
        object ->
            object
                .withObject(at.head())
                .set(at.last().getMatchingProperty(), json(value.replace('\'', '"'))));
  }

  static List<JsonNode> cases() throws IOException {
    return casesIn(FAULTS);
  }

  private static List<JsonNode> casesIn(Path folder) throws IOException {
    return ApiFields.list(
        Json.mapper()
            .valueToTree(
                new Load(LoadSettings.builder().build())
                    .loadFromString(Files.readString(folder.resolve("cases.yaml")))));
  }

  /** By name and state, such as {@code quota.broken}. */
  static Snapshot of(String recording) {
    return read(FAULTS.resolve("recorded/" + recording + ".json.gz"));
  }

  /** Every recording, and every snapshot that was written after a report. */
  static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(FAULTS.getParent())) {
      return files.filter(file -> file.toString().matches(".*\\.json(\\.gz)?")).sorted().toList();
    }
  }

  static Snapshot read(Path file) {
    try (InputStream raw = Files.newInputStream(file);
        InputStream in = file.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
      return Json.mapper().readValue(in, Snapshot.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Snapshot about(Snapshot snapshot, String of) {
    return new Snapshot(
        snapshot.at(),
        new Diagnose.Input(snapshot.asked().namespace(), of, snapshot.asked().recent()),
        snapshot.objects(),
        snapshot.logs(),
        snapshot.answered(),
        snapshot.unread());
  }

  /** With this text as the log of each container of pods whose name begins so. */
  static Snapshot logging(Snapshot snapshot, String pods, String text) {
    Map<String, List<LogEvent>> logs = new HashMap<>(snapshot.logs());
    logs.replaceAll((key, lines) ->
        key.contains("/Pod/" + pods)
            ? text.lines().map(line -> unparsed(snapshot.at(), line)).toList()
            : lines);
    return new Snapshot(
        snapshot.at(),
        snapshot.asked(),
        snapshot.objects(),
        logs,
        snapshot.answered(),
        snapshot.unread());
  }

  /** A plain line, which a snapshot parses as it does those of format 1. */
  static LogEvent unparsed(Instant at, String line) {
    return new LogEvent(at, line, "", LogLevel.NONE, at, 0, false, Optional.empty());
  }

  /** With one more object that was read. */
  static Snapshot with(Snapshot snapshot, String json) {
    List<ApiObject> objects =
        Stream.concat(Stream.of(Json.read(json, ApiObject.class)), snapshot.objects().stream())
            .toList();
    return new Snapshot(
        snapshot.at(),
        snapshot.asked(),
        objects,
        snapshot.logs(),
        snapshot.answered(),
        snapshot.unread());
  }

  /** As if reading this kind had been denied. */
  static Snapshot denying(Snapshot snapshot, String kind) {
    return without(snapshot, kind, Unread.Why.DENIED);
  }

  /** With a changed copy of the first object whose kind and name begin so. */
  static Snapshot editing(Snapshot snapshot, String id, Consumer<ObjectNode> edit) {
    ObjectNode copy =
        snapshot.objects().stream()
            .filter(one -> one.id().startsWith(id))
            .findFirst()
            .orElseThrow()
            .json()
            .deepCopy();
    edit.accept(copy);
    return with(snapshot, copy.toString());
  }

  /** With one more object in its namespace. */
  static Snapshot adding(Snapshot snapshot, String kind, String name, String fields) {
    return with(
        snapshot,
        "{\"kind\":\"%s\",\"metadata\":{\"namespace\":\"%s\",\"name\":\"%s\"},%s}"
            .formatted(kind, snapshot.asked().namespace(), name, fields));
  }

  static JsonNode json(String text) {
    return Json.read(text, JsonNode.class);
  }

  /** As if this kind had not been read. */
  static Snapshot without(Snapshot snapshot, String kind, Unread.Why why) {
    String key = snapshot.asked().namespace() + "/" + kind;
    return new Snapshot(
        snapshot.at(),
        snapshot.asked(),
        snapshot.objects().stream().filter(one -> !one.is(kind)).toList(),
        snapshot.logs(),
        snapshot.answered().stream()
            .filter(one -> !one.startsWith(key + "/") && !one.equals(key))
            .toList(),
        List.of(new Unread(key, why, "")));
  }

  /** Kind, object and fix of each cause. */
  static List<String> causes(Snapshot snapshot) {
    List<Cause> causes = Diagnoser.of(snapshot).causes();
    assertThat(causes)
        .as("causes whose proposed fix FixTable.fixes does not list")
        .noneMatch(
            cause -> cause.fix().action() != Fix.Action.MANUAL && FixTable.fix(cause).isEmpty());
    return causes.stream()
        .map(cause ->
            Json.convert(cause.kind(), String.class)
                + " "
                + cause.object()
                + " "
                + Json.convert(cause.fix().action(), String.class))
        .toList();
  }
}
