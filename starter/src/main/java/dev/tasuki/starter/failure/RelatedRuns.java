package dev.tasuki.starter.failure;

import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.finding.RunFinding.FoundFault;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.failure.FailureRows.Listed;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which runs are about the same outage. In doubt they are not, since a second row does less
 * harm than a hidden failure.
 *
 * @param views of some runs, by id
 * @param isSymptom whether a run has neither a cause nor a fix of its own
 */
record RelatedRuns(Map<String, RunView> views, Predicate<Listed> isSymptom) {
  /** Rules wait for different times before they fire, commonly for up to 15 minutes. */
  private static final Duration TOGETHER = Duration.ofMinutes(30);

  /** Groups runs by their cause, or else by what they were asked. It keeps their order. */
  List<List<Listed>> group(List<Listed> runs) {
    return List.copyOf(
        runs.stream()
            .collect(
                Collectors.groupingBy(
                    run -> List.of(run.summary().target(), key(run)),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values());
  }

  /** The only one of these groups whose cause explains a symptom. */
  Optional<List<Listed>> explaining(Listed symptom, List<List<Listed>> groups) {
    List<List<Listed>> found =
        groups.stream()
            .filter(runs -> runs.stream().anyMatch(run -> explains(run, symptom)))
            .toList();
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  private boolean explains(Listed run, Listed symptom) {
    if (finding(run).isEmpty() || !run.summary().target().equals(symptom.summary().target())) {
      return false;
    }
    if (run.episode().isPresent() && run.episode().equals(symptom.episode())) {
      return true;
    }
    return Duration.between(run.since(), symptom.since()).abs().compareTo(TOGETHER) <= 0
        && (topic(run).equals(topic(symptom))
            || route(finding(run).orElseThrow()).anyMatch(topic(symptom)::equals));
  }

  private static Stream<WorkloadName> route(RunFinding finding) {
    FoundFault cause = finding.causes().getFirst();
    return Stream.concat(finding.route().stream(), Stream.of(cause.object()))
        .map(object -> WorkloadName.of(cause.namespace(), object));
  }

  private Object key(Listed run) {
    return finding(run)
        .map(RelatedRuns::cause)
        .orElseGet(() -> isSymptom.test(run) ? topic(run) : question(run));
  }

  /** A runbook may state in its own words what its diagnosis has found in the same object. */
  private static Object cause(RunFinding finding) {
    FoundFault first = finding.causes().getFirst();
    String place = FindingCard.place(first);
    String kind =
        finding.causes().stream()
            .filter(one -> FindingCard.place(one).equals(place))
            .map(FoundFault::kind)
            .filter(one -> !one.startsWith("runbook:"))
            .findFirst()
            .orElse(first.kind());
    return List.of(kind, place);
  }

  private Object topic(Listed run) {
    return view(run).<Object>flatMap(WorkloadName::of).orElseGet(() -> question(run));
  }

  /** The alerts of replicas begin at different times, which a trigger may pass as a parameter. */
  private Object question(Listed run) {
    Optional<RunView> view = view(run);
    if (view.isEmpty()) {
      return run.episode().orElse(run.summary().id());
    }
    Map<String, Object> parameters = new HashMap<>(view.get().parametersForExecution());
    parameters.values().removeIf(value -> value.toString().equals(run.since().toString()));
    return List.of(view.get().runbook(), parameters);
  }

  /** Absent unless it names a cause. */
  private Optional<RunFinding> finding(Listed run) {
    return view(run).flatMap(it -> it.results().finding()).filter(it -> !it.causes().isEmpty());
  }

  private Optional<RunView> view(Listed run) {
    return Optional.ofNullable(views.get(run.summary().id()));
  }
}
