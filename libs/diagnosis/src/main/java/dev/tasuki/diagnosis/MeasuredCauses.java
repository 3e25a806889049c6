package dev.tasuki.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.Verdict;
import dev.tasuki.diagnosis.rule.metrics.GrowingQueue;
import dev.tasuki.diagnosis.rule.metrics.MetricRules;
import dev.tasuki.diagnosis.rule.metrics.SnapshotMetrics;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Adds the causes that metrics show to those of objects and logs, and folds what follows from them.
 *
 * @param found by {@link FoundCause#key}; it is changed
 * @param ofWorkloads the causes of what is wrong with each; it is changed
 */
record MeasuredCauses(
    SnapshotMetrics measured,
    Map<String, FoundCause> found,
    Map<Workload, List<FoundCause>> ofWorkloads) {
  /** These harm nobody yet. */
  private static final Set<CauseKind> AHEAD =
      EnumSet.of(CauseKind.MEMORY_LEAK, CauseKind.VOLUME_FILLING);

  void add() {
    for (Suspect suspect : MetricRules.check(measured, this::hasANamedCause)) {
      if (!Verdict.stands(measured.situation(), suspect)) {
        continue;
      }
      Workload workload = suspect.workload().orElseThrow();
      FoundCause cause =
          found.computeIfAbsent(FoundCause.key(suspect), _ -> new FoundCause(suspect));
      cause.depth = Math.max(cause.depth, measured.depth(workload));
      cause.failsRequests |= !AHEAD.contains(suspect.kind());
      for (FoundCause other : causesOf(workload)) {
        if (!other.equals(cause) && follows(other.suspect, suspect)) {
          fold(other, cause);
        }
      }
      explain(workload, cause);
      if (suspect.kind() == CauseKind.TRAFFIC) {
        failingCallers(workload).forEach(caller -> explain(caller, cause));
      }
    }
    measured.harmfulQueues().forEach(this::add);
  }

  /** If a fault of the consumer is known, the backlog is its symptom. */
  private void add(GrowingQueue queue) {
    Suspect suspect = queue.suspect(measured);
    Workload workload = suspect.workload().orElseThrow();
    List<FoundCause> causes =
        found.values().stream()
            .filter(one ->
                causesOf(workload).contains(one)
                    || one.suspect.workload().equals(suspect.workload()))
            .filter(one -> !one.isVague() && !AHEAD.contains(one.suspect.kind()))
            .toList();
    causes.forEach(cause -> cause.symptoms.add(queue.trend().text()));
    if (causes.isEmpty()) {
      // The consumer's own errors say more than its backlog does, so they must not be hidden.
      Suspect added =
          causesOf(workload).stream().anyMatch(FoundCause::isVague) ? suspect.vague() : suspect;
      causes = List.of(found.computeIfAbsent(FoundCause.key(added), _ -> new FoundCause(added)));
    }
    for (FoundCause cause : causes) {
      cause.depth = Math.max(cause.depth, 0);
      cause.failsRequests |= !cause.isVague();
    }
  }

  private void explain(Workload workload, FoundCause cause) {
    ofWorkloads.put(
        workload, Stream.concat(causesOf(workload).stream(), Stream.of(cause)).toList());
  }

  private Stream<Workload> failingCallers(Workload called) {
    return measured.situation().calls().stream()
        .filter(call -> call.fails() && measured.situation().backends(call).contains(called))
        .flatMap(call -> call.caller().stream())
        .distinct();
  }

  private List<FoundCause> causesOf(Workload workload) {
    return ofWorkloads.getOrDefault(workload, List.of());
  }

  /**
   * A call to a Service that times out may be the effect of slowness. One to something outside the
   * cluster is its cause.
   */
  private boolean hasANamedCause(Workload workload) {
    return causesOf(workload).stream()
        .map(cause -> cause.suspect)
        .anyMatch(one ->
            one.isVague()
                ? one.kind() == CauseKind.DEPENDENCY && !one.object().startsWith("Service/")
                : !isALateProbe(one));
  }

  private static boolean isALateProbe(Suspect suspect) {
    boolean probe =
        suspect.kind() == CauseKind.LIVENESS_PROBE || suspect.kind() == CauseKind.READINESS_PROBE;
    return probe
        && Set.of("", "timing").contains(suspect.reason())
        && suspect.proposal().action() != Fix.Action.ROLL_BACK;
  }

  private static boolean follows(Suspect effect, Suspect cause) {
    if (cause.kind() == CauseKind.MEMORY_LEAK) {
      return effect.kind() == CauseKind.MEMORY_LIMIT || isTheSameRollback(effect, cause);
    }
    if (cause.kind() == CauseKind.VOLUME_FILLING) {
      return effect.kind() == CauseKind.VOLUME && cause.reason().equals("full");
    }
    return cause.kind() != CauseKind.SLOW
        && (isALateProbe(effect) || isTheSameRollback(effect, cause));
  }

  private static boolean isTheSameRollback(Suspect one, Suspect other) {
    return one.object().equals(other.object())
        && one.proposal().action() == Fix.Action.ROLL_BACK
        && other.proposal().action() == Fix.Action.ROLL_BACK;
  }

  private void fold(FoundCause effect, FoundCause cause) {
    found.remove(FoundCause.key(effect.suspect));
    cause.symptoms.add(effect.suspect.summary());
    cause.symptoms.addAll(effect.symptoms);
    cause.ofSubject |= effect.ofSubject;
    cause.failsRequests |= effect.failsRequests;
  }
}
