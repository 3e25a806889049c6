package dev.tasuki.configuration;

import dev.tasuki.configuration.keys.HistorySettings;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What every installation needs before a new run may change a system: a journal, a payload store,
 * and a history key whose proofs are required. Settings without them still load, so that the open
 * runs of an earlier release can end.
 */
public final class Protections {
  /**
   * How far ahead {@code required-from} may be. An existing installation needs this time to restart
   * its processes with the key, and to finish the calls that they made without it.
   */
  public static final Duration INTRODUCTION = Duration.ofDays(1);

  private Protections() {}

  /** Names the settings that are missing; empty if none is. */
  public static Optional<Text> missing(TasukiConfiguration configuration, Instant now) {
    List<String> settings = new ArrayList<>();
    if (configuration.journal().isEmpty()) {
      settings.add("journal");
    }
    if (configuration.evidence().equals(EvidenceSettings.NONE)) {
      settings.add("evidence");
    }
    Optional<HistorySettings> history = configuration.keys().history();
    if (history.isEmpty()) {
      settings.add("keys.history");
    } else if (history.get().requiredFrom().filter(from -> isInTime(from, now)).isEmpty()) {
      settings.add("keys.history.required-from");
    }
    return settings.isEmpty()
        ? Optional.empty()
        : Optional.of(Text.of("protections.missing", String.join(", ", settings)));
  }

  public static boolean isInTime(Instant requiredFrom, Instant now) {
    return !requiredFrom.isAfter(now.plus(INTRODUCTION));
  }

  /** The command that adds them. */
  public static Text fix() {
    return Text.of("protections.fix");
  }

  /** Why no new run may change a system; empty if one may. */
  public static Optional<RunbookException> refusal(TasukiConfiguration configuration, Instant now) {
    return missing(configuration, now)
        .map(what -> Text.of("protections.refused", what, fix()))
        .map(why -> new RunbookException(RunbookError.INSTALLATION_UNPROTECTED, why));
  }
}
