package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The workloads that use a queue, by their names and settings. A broker's metrics do not say who
 * consumes.
 *
 * @param ofGroup those that name its consumer group
 * @param ofQueue those that name the queue
 * @param ofBroker those that call its broker
 */
record QueueClients(List<Workload> ofGroup, List<Workload> ofQueue, List<Workload> ofBroker) {
  private static final Pattern CONSUMES =
      Pattern.compile("consum|worker|subscriber|processor|listener");
  private static final Pattern DOES_NOT =
      Pattern.compile("produc(er|e\\b)|publish|exporter|prometheus|grafana");

  static QueueClients of(Situation situation, Workload broker, Series backlog) {
    List<Workload> others =
        situation.workloads().stream().filter(one -> !one.equals(broker) && !one.isJob()).toList();
    String group = backlog.labels().getOrDefault(Series.GROUP, "");
    return new QueueClients(
        others.stream().filter(one -> names(situation, one, group)).toList(),
        others.stream().filter(one -> names(situation, one, backlog.part())).toList(),
        others.stream()
            .filter(one ->
                situation.calls(one).stream()
                    .anyMatch(call -> situation.backends(call).contains(broker)))
            .toList());
  }

  /** As a word of its own, and not as a part of a host or a path. */
  private static boolean names(Situation situation, Workload workload, String name) {
    if (name.isEmpty()) {
      return false;
    }
    Pattern word = Pattern.compile("(?<![-\\w./@])" + Pattern.quote(name) + "(?![-\\w./:])");
    return workload.resource().name().equals(name)
        || Stream.concat(
                PodSetting.variables(situation.cluster(), workload).stream(),
                PodSetting.texts(situation.cluster(), workload).stream())
            .anyMatch(setting -> word.matcher(setting.value()).find());
  }

  /** Those that may consume it, by the best evidence that there is. */
  List<Workload> candidates() {
    return Stream.of(ofGroup, ofQueue, ofBroker)
        .map(some ->
            some.stream().filter(one -> !DOES_NOT.matcher(one.resource().name()).find()).toList())
        .filter(some -> !some.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Producers name the queue too. But whatever has no pod cannot be what fills it. */
  Optional<Workload> consumer(boolean abandoned) {
    return Stream.<Predicate<Workload>>of(
            ofGroup::contains,
            one -> abandoned && one.available() == 0,
            one -> CONSUMES.matcher(one.resource().name()).find(),
            one -> ofQueue.size() > 1 && ofQueue.contains(one))
        .map(sign -> candidates().stream().filter(sign).toList())
        .filter(fitting -> fitting.size() == 1)
        .map(List::getFirst)
        .findFirst();
  }
}
