package dev.tasuki.incidents.drill;

import dev.tasuki.incidents.rule.IncidentSeverity;
import java.text.Normalizer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What happens in a drill, and what its organisers hope to see.
 *
 * @param objective what it is to train; may be empty
 * @param duration after which it ends, whatever has happened
 * @param injects in the order of time; at least one is an alert
 */
public record DrillScenario(
    String id,
    String objective,
    String target,
    String abortWord,
    Duration duration,
    List<Inject> injects,
    Expected expected) {
  public DrillScenario {
    injects = List.copyOf(injects);
  }

  /**
   * What is not expected is not scored.
   *
   * @param runbooks of which one should be executed
   * @param mitigateWithin from the alert
   * @param handOver whether the command should change hands
   */
  public record Expected(
      Optional<IncidentSeverity> severity,
      List<String> runbooks,
      Duration mitigateWithin,
      boolean handOver) {
    public Expected {
      runbooks = List.copyOf(runbooks);
    }
  }

  /** Whether this is the abort word, in any case and width. */
  public boolean abortedBy(String word) {
    return folded(word).equals(folded(abortWord));
  }

  /** Every cluster and account that it names, its own first. */
  public List<String> targets() {
    Stream<String> ofFaults =
        injects.stream()
            .flatMap(inject ->
                inject instanceof Inject.Fault fault
                    ? fault.starts()
                    : Stream.<Inject.Start>empty())
            .map(Inject.Start::target);
    return Stream.concat(Stream.of(target), ofFaults).distinct().toList();
  }

  private static String folded(String word) {
    return Normalizer.normalize(word, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
  }
}
