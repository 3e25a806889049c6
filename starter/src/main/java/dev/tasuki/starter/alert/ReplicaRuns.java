package dev.tasuki.starter.alert;

import dev.tasuki.configuration.alert.ReplicaLabels;
import dev.tasuki.starter.alert.ExistingRuns.Choice;
import dev.tasuki.starter.alert.source.Alert;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The runs that the replicas of one alert want, of which only one is started. Each replica keeps
 * its own run id, so any starter finds the run again without remembering which replica came first.
 */
record ReplicaRuns(List<WantedRun> wanted) {
  /** Groups the runs that the replicas of one alert want by what they would do. */
  static List<ReplicaRuns> of(List<WantedRun> runs, ReplicaLabels labels) {
    return runs.stream()
        .collect(
            Collectors.groupingBy(
                run -> purpose(run, labels), LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(ReplicaRuns::new)
        .toList();
  }

  /**
   * If a parameter names the replica, the label is the run's subject, as for a database's replica.
   */
  private static List<Object> purpose(WantedRun run, ReplicaLabels labels) {
    List<String> subjects =
        labels.names().stream()
            .flatMap(name -> Stream.ofNullable(run.alert().labels().get(name)))
            .filter(replica ->
                run.start().parameters().values().stream().anyMatch(value -> names(value, replica)))
            .toList();
    return List.of(
        run.runbook(),
        run.start().target().name(),
        run.start().mode(),
        run.alert().partIn(run.start().parameters()),
        subjects);
  }

  private static boolean names(Object parameter, String replica) {
    if (parameter instanceof List<?> items) {
      return items.contains(replica);
    }
    return parameter instanceof String text
        && (text.equals(replica) || text.endsWith("/" + replica));
  }

  /**
   * Joins the run of any replica, or else starts that of the one that came first and still fires.
   */
  Choice choose(ExistingRuns existing) {
    List<Choice> choices = wanted.stream().map(existing::of).toList();
    return choices.stream()
        .filter(Choice.Join.class::isInstance)
        .findFirst()
        .or(() -> choices.stream().filter(one -> one.wanted().alert().fires()).findFirst())
        .orElseThrow();
  }

  boolean isOfAny(List<Alert> alerts) {
    return wanted.stream().anyMatch(run -> ReplicaEpisodes.find(run.alert(), alerts).isPresent());
  }
}
