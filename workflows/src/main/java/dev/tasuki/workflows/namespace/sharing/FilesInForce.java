package dev.tasuki.workflows.namespace.sharing;

import dev.tasuki.configuration.FileState;
import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.protocol.doctor.ConfigurationHealth;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Sharing;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Which tasuki.yml each process follows. It is reported for {@code doctor} and never compared,
 * since the files of a starter and of each pool may differ.
 */
record FilesInForce(LiveSettings live) implements Sharing {
  private static final int DIGITS = 6;
  private static final String REFUSED = ".x";
  private static final String NEEDS_RESTART = ".r";

  @Override
  public Optional<String> fingerprint() {
    FileState state = live.state();
    String restart = state.needsRestart().isEmpty() ? "" : NEEDS_RESTART;
    return Optional.of(
        state.shortDigest(DIGITS) + (state.refused().isPresent() ? REFUSED : restart));
  }

  @Override
  public boolean has(String fingerprint) {
    return true;
  }

  /** One finding for each file, with the processes that follow it. */
  List<Diagnosis> of(
      Collection<ProcessReport> reports,
      Function<Collection<String>, String> names,
      Locale language) {
    SortedMap<String, List<String>> byFile = new TreeMap<>();
    for (ProcessReport report : reports) {
      String file = report.uses().get(SharedSetting.FILE);
      if (file != null) {
        byFile.computeIfAbsent(file, _ -> new ArrayList<>()).add(report.process());
      }
    }
    return byFile.entrySet().stream()
        .map(one -> finding(one.getKey(), names.apply(one.getValue()), language))
        .toList();
  }

  private Diagnosis finding(String file, String processes, Locale language) {
    String digest = file.replaceFirst("[.].*", "");
    if (!digest.equals(file)) {
      String key = file.endsWith(REFUSED) ? "checkup.file.refused" : "checkup.file.restart";
      return Diagnosis.degraded(
          ConfigurationHealth.PART,
          Text.of(key, digest, processes).in(language),
          Text.of(key + ".fix").in(language));
    }
    String own = live.state().shortDigest(DIGITS);
    return Diagnosis.good(
        ConfigurationHealth.PART,
        Text.of(
                digest.equals(own) ? "checkup.file.same" : "checkup.file.other",
                digest,
                processes,
                own)
            .in(language));
  }
}
