package dev.tasuki.starter.alert.source;

import com.google.protobuf.ByteString;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Posts made of the manual's samples. */
final class SamplePosts {
  static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");
  static final String TOPIC = "arn:aws:sns:eu-west-1:123456789012:alarms";
  static final AlertSources SOURCES = new AlertSources();

  private SamplePosts() {}

  static String sample(String name) {
    try {
      return Files.readString(Path.of("../docs/examples/alerts", name + ".json"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Loaded load(Path folder, String keys) throws IOException {
    return ConfigurationReader.read(
        Files.writeString(
            folder.resolve("tasuki.yml"), "alerts: { in: { targets: [], %s } }".formatted(keys)),
        new TreeMap<>());
  }

  static Integration configured(Path folder, String keys) throws IOException {
    Loaded loaded = load(folder, keys);
    return loaded
        .configuration()
        .orElseThrow(() -> new AssertionError(loaded.text(Locale.ENGLISH)))
        .alerts()
        .firstEntry()
        .getValue();
  }

  static Integration plain(String source) {
    return new Integration("in", source, List.of(), List.of(), "diagnose", AlertSettings.NONE);
  }

  static AlertDelivery post(Integration to, Map<String, String> headers, String body) {
    return new AlertDelivery(to, headers, ByteString.copyFromUtf8(body), NOW);
  }

  static AlertBatch read(AlertDelivery post) {
    return SOURCES.named(post.integration().source()).read(post);
  }

  static Alert alert(String source, String body) {
    return read(post(plain(source), Map.of(), body)).alerts().getFirst();
  }
}
