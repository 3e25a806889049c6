package dev.tasuki.workflows.history;

import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Reports that this process has lately met a value whose history key it lacks. Thread-safe. */
final class UnknownKeys implements Checkup {
  /** Temporal repeats a failed workflow task at least every ten minutes. */
  private static final Duration REMEMBERED = Duration.ofMinutes(15);

  private record Met(String key, Instant at) {}

  private final InstantSource clock;
  private volatile Optional<Met> last = Optional.empty();

  UnknownKeys(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * A value names this key.
   *
   * @param key bounded and printable
   */
  void met(String key) {
    last = Optional.of(new Met(key, clock.instant()));
  }

  @Override
  public String part() {
    return "keys.history";
  }

  @Override
  public List<Diagnosis> look() {
    return last.filter(met -> clock.instant().isBefore(met.at().plus(REMEMBERED))).stream()
        .map(met ->
            Diagnosis.degraded(
                part(),
                Text.of("history-key.unknown", met.key()).english(),
                Text.of("history-key.unknown.hint").english()))
        .toList();
  }
}
