package dev.tasuki.cli.settings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.configuration.Protections;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.LineKey;
import dev.tasuki.runs.signature.SigningKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Works out which of its three keys an installation lacks, and their settings. The file of a key is
 * made once, and used again after that.
 */
public final class InstallationKeys {
  public static final String STARTER = "starter";
  public static final String HISTORY = "history";
  public static final String JOURNAL = "journal";
  public static final List<String> REQUIRED_FROM = List.of("keys", HISTORY, "required-from");

  private final Path folder;
  private final Function<Path, String> reference;
  private final SequencedMap<List<String>, Object> entries = new LinkedHashMap<>();
  private final SequencedMap<String, Path> files = new LinkedHashMap<>();

  /**
   * Makes nothing yet.
   *
   * @param reference how the settings name a file of this folder
   */
  public InstallationKeys(Path folder, Function<Path, String> reference) {
    this.folder = folder;
    this.reference = reference;
  }

  /** For a tasuki.yml, whose keys are in the folder {@code secrets} beside it. */
  public static InstallationKeys beside(Path settings) {
    return new InstallationKeys(
        settings.resolveSibling("secrets"), key -> SecretReference.writtenIn(settings, key));
  }

  /** Makes the keys that these settings lack, and notes their entries. */
  public void complete(JsonNode settings, Instant now) throws IOException {
    JsonNode history = settings.at("/keys/history");
    boolean isNew = settings.at("/keys/verifying").isEmpty();
    if (isNew) {
      addSigning("keys", STARTER);
    }
    if (!history.has("current")) {
      historyKey();
      put(List.of("keys", HISTORY, "current"), HISTORY + "-1");
      put(List.of("keys", HISTORY, "known"), List.of(named(HISTORY, "key", referenceTo(HISTORY))));
    }
    if (!isInTime(history.path("required-from"), now)) {
      // Nothing can have run without a starter's key, so there are no unproved values to accept.
      Instant later = now.plus(Protections.INTRODUCTION).truncatedTo(ChronoUnit.HOURS);
      put(REQUIRED_FROM, (isNew ? Instant.EPOCH : later).toString());
    }
    if (!history.path("encrypt").asBoolean(true)) {
      put(List.of("keys", HISTORY, "encrypt"), true);
    }
    if (settings.at("/journal/verifying").isEmpty()) {
      addSigning(JOURNAL, JOURNAL);
    }
  }

  /** What is no time is left for the reader of the settings to refuse. */
  private static boolean isInTime(JsonNode written, Instant now) {
    try {
      return written.isTextual()
          && Protections.isInTime(OffsetDateTime.parse(written.asText()).toInstant(), now);
    } catch (DateTimeParseException _) {
      return true;
    }
  }

  /** Notes one more entry. */
  public void put(List<String> path, Object value) {
    entries.put(path, value);
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  /** The files of the added keys, by the kind of key. */
  public SequencedMap<String, Path> files() {
    return new LinkedHashMap<>(files);
  }

  /** By when the processes of an existing installation must have been restarted. */
  public Optional<String> deadline() {
    return Optional.ofNullable(entries.get(REQUIRED_FROM))
        .map(String::valueOf)
        .filter(time -> !time.equals(Instant.EPOCH.toString()));
  }

  /** Writes the entries below these keys of a file. */
  public EditedYaml addTo(EditedYaml settings, String... root) {
    EditedYaml all = settings;
    for (Map.Entry<List<String>, Object> entry : entries.entrySet()) {
      List<String> path = new ArrayList<>(List.of(root));
      path.addAll(entry.getKey());
      all = all.put(path, entry.getValue());
    }
    return all;
  }

  private void addSigning(String section, String kind) throws IOException {
    String publicKey = publicKey(kind);
    put(List.of(section, "signing"), named(kind, "key", referenceTo(kind)));
    put(List.of(section, "verifying"), List.of(named(kind, "public", publicKey)));
  }

  private static Map<String, String> named(String kind, String field, String value) {
    return Map.of("id", kind + "-1", field, value);
  }

  private String referenceTo(String kind) {
    return reference.apply(folder.resolve(kind + ".key"));
  }

  public void historyKey() throws IOException {
    var _ = key(HISTORY, HistoryKey::newText);
  }

  /** The public half of the starter's or the journal's key, which is also kept beside the key. */
  public String publicKey(String kind) throws IOException {
    Path key = key(kind, () -> SigningKeys.make(kind).privateText());
    String text = new LineKey(key.toString(), Files.readString(key).strip()).publicText();
    Path beside = folder.resolve(kind + ".pub");
    if (!Files.exists(beside) || !Files.readString(beside).equals(text)) {
      Files.writeString(beside, text);
    }
    return text;
  }

  private Path key(String kind, Supplier<String> content) throws IOException {
    Path file = SecretFile.once(folder.resolve(kind + ".key"), content);
    files.put(kind, file);
    return file;
  }
}
