package dev.tasuki.configuration;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.keys.KeysReader;
import dev.tasuki.configuration.outbound.OutboundSettings;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads {@code journal}. */
final class JournalSettingsReader {
  private static final ValueForm<Integer> DAYS =
      ValueForms.number(5, 1, 36_500, Text.of("noun.day-count"), Text.of("write.range", 1, 36500));

  private JournalSettingsReader() {}

  static JournalSettings journal(
      Binder in, Keys keys, Optional<Path> evidence, OutboundSettings outbound) {
    JournalSettings.Location location = location(in, true, outbound);
    SortedMap<String, String> verifying = KeysReader.publicKeys(in, "verifying", new TreeMap<>());
    if (verifying.values().stream()
        .anyMatch(
            key -> keys.verifying().containsValue(key) || keys.reviewing().containsValue(key))) {
      in.refuse("verifying", Text.of("journal.key-shared"), Text.of("journal.key-shared.hint"));
    }
    return new JournalSettings(
        location,
        in.optional(
            "signing",
            key ->
                new Keys.Signing(
                    key.required("id", KeysReader.ID).orElse(""),
                    ValueForms.requiredSecret(key, "key"))),
        verifying,
        in.yaml()
            .word("when-away", new TreeMap<>(Map.of("hold", true, "go-on", false)))
            .orElse(true),
        in.value("spool", ValueForms::path)
            .or(() -> evidence.map(folder -> folder.resolve("journal-spool"))));
  }

  /** The place of a journal that is only read. */
  static JournalSettings.Location toRead(Binder in, OutboundSettings outbound) {
    return location(in, false, outbound);
  }

  private static JournalSettings.Location location(
      Binder in, boolean written, OutboundSettings outbound) {
    List<JournalSettings.Location> stores = new ArrayList<>();
    in.value("folder", ValueForms::path).map(JournalSettings.InFolder::new).ifPresent(stores::add);
    in.optional("s3", bucket -> s3(bucket, written, outbound)).ifPresent(stores::add);
    in.optional("postgresql", JournalSettingsReader::postgresql).ifPresent(stores::add);
    if (Stream.of("folder", "s3", "postgresql").filter(in::has).count() != 1) {
      in.refuse(
          in.yaml().place(),
          Text.of("journal.needs-one-store"),
          Text.of("journal.needs-one-store.hint"));
    }
    return stores.isEmpty() ? new JournalSettings.InFolder(in.folder()) : stores.getFirst();
  }

  private static JournalSettings.InS3 s3(Binder in, boolean written, OutboundSettings outbound) {
    EvidenceSettings.Bucket bucket = EvidenceSettings.bucket(in, "journal");
    return new JournalSettings.InS3(
        bucket.name(),
        bucket.prefix(),
        bucket.region(),
        Duration.ofDays(
            (written ? in.required("retain-days", DAYS) : in.value("retain-days", DAYS)).orElse(1)),
        bucket.endpoint(),
        bucket.accessKeyId(),
        bucket.secretAccessKey(),
        outbound);
  }

  private static JournalSettings.InPostgresql postgresql(Binder in) {
    ValueForm<String> url =
        (value, _) -> {
          if (!value.text().matches("(?!.*(?i:password=|@))jdbc:postgresql://\\S+")) {
            // Without its line, which may hold a password.
            in.refuse(
                Place.ofFile(value.place().file()),
                Text.of("journal.wrong-url"),
                Text.of("journal.wrong-url.hint"));
          }
          return Optional.of(value.text());
        };
    in.yaml().require("user");
    return new JournalSettings.InPostgresql(
        in.required("url", url).orElse(""),
        in.yaml().text("user").orElse(""),
        ValueForms.requiredSecret(in, "password"));
  }
}
