package dev.tasuki.worker.diagnosis;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A snapshot as indented JSON, which users can read and edit before they share it. */
record SnapshotFile(Path file, Locale language) {
  private static final String FORMAT = "tasuki-snapshot";

  /** Version 1 has the lines of logs in place of their events. */
  private static final int VERSION = 2;

  private static final int MOST_MEGABYTES = 128;
  private static final Pattern MARK = Pattern.compile("\"format\"\\s*:\\s*\"" + FORMAT + "\"");

  private record Content(String format, int version, Snapshot snapshot) {}

  /** Only its owner can read the file. It replaces an earlier snapshot, and nothing else. */
  void write(Snapshot snapshot) {
    try {
      if (Files.exists(file)
          && !(Files.isRegularFile(file) && (Files.size(file) == 0 || marked()))) {
        throw refused("diagnose.snapshot.in-the-way", file);
      }
      Path draft = Files.createTempFile(file.toAbsolutePath().getParent(), ".snapshot", ".tmp");
      try {
        Json.mapper()
            .writerWithDefaultPrettyPrinter()
            .writeValue(draft.toFile(), new Content(FORMAT, VERSION, snapshot));
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException e) {
      throw refused("diagnose.snapshot.unwritable", file, cause(e));
    }
  }

  Snapshot read() {
    try {
      if (Files.size(file) > MOST_MEGABYTES * 1024L * 1024) {
        throw refused("diagnose.snapshot.too-large", file, MOST_MEGABYTES);
      }
      JsonNode content = parse();
      if (!content.path("format").asText().equals(FORMAT)) {
        throw refused("diagnose.snapshot.foreign", file);
      }
      if (content.path("version").asInt() < 1 || content.path("version").asInt() > VERSION) {
        throw refused("diagnose.snapshot.version", file, content.path("version").asInt(), VERSION);
      }
      return snapshot(content.path("snapshot"));
    } catch (IOException e) {
      throw refused("diagnose.snapshot.unreadable", file, cause(e));
    }
  }

  private JsonNode parse() throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Json.mapper()
          .reader()
          .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .readTree(in);
    } catch (JsonProcessingException quotesTheFile) {
      if (!marked()) {
        throw refused("diagnose.snapshot.foreign", file);
      }
      JsonLocation place = quotesTheFile.getLocation();
      throw place == null
          ? refused("diagnose.snapshot.damaged", file)
          : refused("diagnose.snapshot.syntax", file, place.getLineNr(), place.getColumnNr());
    }
  }

  /** A list that is missing would be read as an empty one, and so as a healthy cluster. */
  private Snapshot snapshot(JsonNode json) {
    Optional<String> wrong =
        Stream.of(
                Stream.of("/objects", "/answered", "/unread")
                    .filter(list -> !json.at(list).isArray()),
                Stream.of("/at", "/asked/namespace", "/asked/of", "/asked/recent")
                    .filter(text -> !json.at(text).isTextual()),
                Stream.of("/logs").filter(map -> !json.at(map).isObject()),
                IntStream.range(0, json.path("objects").size())
                    .boxed()
                    .flatMap(at ->
                        Stream.of("/objects/" + at + "/kind", "/objects/" + at + "/metadata/name"))
                    .filter(text -> !json.at(text).isTextual()))
            .flatMap(Function.identity())
            .findFirst();
    if (wrong.isPresent()) {
      throw refused("diagnose.snapshot.part", file, "/snapshot" + wrong.get());
    }
    try {
      return Json.convert(json, Snapshot.class);
    } catch (IllegalArgumentException quotesTheFile) {
      throw refused("diagnose.snapshot.damaged", file);
    }
  }

  private boolean marked() throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return MARK.matcher(new String(in.readNBytes(200), StandardCharsets.ISO_8859_1)).find();
    }
  }

  private String cause(IOException e) {
    return CauseText.ofFile(e).in(language);
  }

  private DiagnoseFailure refused(String key, Object... arguments) {
    return new DiagnoseFailure(DiagnoseFailure.WRONG_INPUT, Text.of(key, arguments).in(language));
  }
}
