package dev.tasuki.diagnosis;

import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.Verdict;
import dev.tasuki.diagnosis.rule.traffic.LoggedHarm;
import dev.tasuki.diagnosis.rule.traffic.Misrouted;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds the cause of harm that only logs show, unless another rule has found what it may follow
 * from.
 *
 * @param found by {@link FoundCause#key}; it is changed
 * @param ofWorkloads the causes of what is wrong with each; it is changed
 */
record LoggedCauses(
    Situation situation,
    Map<String, FoundCause> found,
    Map<Workload, List<FoundCause>> ofWorkloads) {
  /** If a change of the gateway is blamed already, this says what that change did. */
  void addWrongRoute() {
    Optional<LoggedHarm> misrouted =
        Misrouted.check(situation).filter(one -> Verdict.stands(situation, one.suspect()));
    if (related().allMatch(FoundCause::isVague)) {
      misrouted.ifPresent(this::add);
    } else if (misrouted.isPresent()) {
      Suspect suspect = misrouted.get().suspect();
      related()
          .filter(one -> one.suspect.workload().equals(suspect.workload()))
          .forEach(one -> one.suspect.because(suspect.summary()));
    }
  }

  void addIfNothingWasFound() {
    if (related().findAny().isEmpty()) {
      LoggedHarm.in(situation).stream()
          .filter(one -> Verdict.stands(situation, one.suspect()))
          .min(Comparator.comparing(one -> one.harm().isEmpty()))
          .ifPresent(this::add);
    }
  }

  private Stream<FoundCause> related() {
    return found.values().stream().filter(FoundCause::mayExplainAnOutage);
  }

  private void add(LoggedHarm logged) {
    Workload workload = logged.suspect().workload().orElseThrow();
    FoundCause cause = new FoundCause(logged.suspect());
    cause.depth = Math.max(0, situation.depth(workload));
    cause.failsRequests = !logged.harm().isEmpty();
    if (cause.failsRequests && !logged.suspect().evidence().contains(logged.harm())) {
      cause.symptoms.add(logged.harm());
    }
    found.put(FoundCause.key(logged.suspect()), cause);
    ofWorkloads.put(workload, List.of(cause));
  }
}
