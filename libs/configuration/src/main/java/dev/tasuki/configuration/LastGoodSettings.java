package dev.tasuki.configuration;

import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The texts of tasuki.yml that are in force. {@code tasuki server} hands them to each part that it
 * starts, so that a part can come back while the file has an error.
 *
 * @param accepted the text that the server started with, then those that it has reloaded
 * @param revoking a refused text whose removals of access are in force nevertheless
 */
public record LastGoodSettings(List<String> accepted, Optional<String> revoking) {
  /** The environment variable that names a file with this record as JSON. */
  public static final String VARIABLE = "TASUKI_LAST_GOOD_SETTINGS";

  public LastGoodSettings {
    accepted = List.copyOf(accepted);
  }

  /** Returns what another process needs to start with exactly these settings. */
  public static LastGoodSettings of(LiveSettings live) {
    synchronized (live) {
      return new LastGoodSettings(live.acceptedTexts(), live.revokingText());
    }
  }

  /** Reads the settings that were handed to this process, or else the file itself. */
  public static Loaded orFile(Path file, SortedMap<String, String> environment, Instant now) {
    String local = environment.get(LocalRun.VARIABLE);
    if (local != null) {
      return LocalConfiguration.load(LocalRun.read(Path.of(local)), file, environment);
    }
    String handed = environment.get(VARIABLE);
    if (handed == null) {
      return ConfigurationReader.read(file, environment);
    }
    try {
      return Json.read(Files.readString(Path.of(handed)), LastGoodSettings.class)
          .load(file, environment, now);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + handed + ", which " + VARIABLE + " names", e);
    }
  }

  private Loaded load(Path file, SortedMap<String, String> environment, Instant now) {
    Loaded first = ConfigurationReader.read(file, accepted.getFirst(), environment, _ -> {});
    if (first.configuration().isEmpty()) {
      return first;
    }
    LiveSettings live = first.configuration().get().live();
    for (String text : accepted) {
      if (!text.equals(live.version().text())) {
        Loaded next = ConfigurationReader.read(file, text, environment, _ -> {});
        if (next.configuration().isEmpty()) {
          return next;
        }
        live.replace(next.configuration().get().live(), now);
      }
    }
    if (revoking.isPresent()) {
      var _ =
          ConfigurationReader.read(
              file, revoking.get(), environment, refused -> live.keepOnly(Optional.of(refused)));
    }
    return first;
  }
}
