package dev.tasuki.diagnosis.rule.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kubelet has evicted pods, for a limit of their own or for pressure on the node. */
public final class Evicted implements WorkloadRule {
  private static final Duration LATELY = Duration.ofMinutes(10);
  private static final Pattern OWN_LIMIT =
      Pattern.compile(
          "exceeds the total limit|exceeded its local ephemeral storage limit|EmptyDir volume .* exceeds");

  private record Eviction(String pod, String node, Instant at, String message) {
    Eviction(Pod pod) {
      this(pod.name(), pod.node(), pod.lastFailure(), pod.resource().text("/status/message"));
    }

    Eviction(ApiEvent event) {
      this(event.about(), event.resource().text("/source/host"), event.at(), event.message());
    }
  }

  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {
    boolean asked = situation.asksAbout(workload);
    Optional<Failure> failure = Failure.of(situation, workload).filter(one -> one.pod().live());
    return evictions(situation, workload)
        .max(Comparator.comparing(Eviction::at))
        .filter(last -> asked || situation.within(LATELY, last.at()))
        .filter(last -> failure.map(other -> outranks(last, other)).orElse(true))
        .map(last -> suspect(situation, workload, last).in(workload).at(last.pod(), ""));
  }

  /** A replacement that is only starting does not hide an eviction. */
  private static boolean outranks(Eviction eviction, Failure other) {
    if (other.pod().ready()) {
      return eviction.at().isAfter(other.container().ended());
    }
    return other.container().end().isEmpty()
        && !other.container().waiting().matches(".*(Err|BackOff).*")
        && other.situation().within(LATELY, eviction.at());
  }

  /** A pod that exits with 0 when it is evicted is left as Succeeded, and only its event tells. */
  private static Stream<Eviction> evictions(Situation situation, Workload workload) {
    return Stream.concat(
        workload.pods().stream().filter(Pod::evicted).map(Eviction::new),
        situation
            .cluster()
            .events(workload.namespace())
            .filter(event -> event.is("Evicted") && workload.named(event.about()))
            .filter(event ->
                situation.within(LATELY, event.at())
                    || workload.pods().stream()
                        .anyMatch(pod -> !pod.live() && pod.name().equals(event.about())))
            .map(Eviction::new));
  }

  private static Suspect suspect(Situation situation, Workload workload, Eviction last) {
    Text said = Phrases.quoted(last.message());
    if (OWN_LIMIT.matcher(last.message()).find()) {
      return new Suspect(
              CauseKind.EVICTED_OWN_LIMIT,
              workload.resource(),
              Text.of("diagnosis.evicted-own", workload, situation.age(last.at()), said))
          .advise(Text.of("diagnosis.evicted-own-advice"));
    }
    Text evicted =
        Text.of(
            "diagnosis.evicted", last.pod(), workload, last.node(), situation.age(last.at()), said);
    Optional<ApiObject> node = situation.cluster().find("Node", "", last.node());
    return node.flatMap(one -> pressure(situation, one))
        .map(suspect -> suspect.because(evicted))
        .orElseGet(() ->
            new Suspect(CauseKind.EVICTED, workload.resource(), evicted)
                .because(node.isPresent() ? Text.of("diagnosis.no-pressure") : Text.EMPTY)
                .advise(Text.of("diagnosis.evicted-advice")));
  }

  /** Absent if the node reports none. */
  static Optional<Suspect> pressure(Situation situation, ApiObject node) {
    for (String type : List.of("DiskPressure", "MemoryPressure", "PIDPressure")) {
      Optional<JsonNode> pressure = node.condition(type, "True");
      if (pressure.isPresent()) {
        String age = situation.age(ApiFields.time(pressure.get().path("lastTransitionTime")));
        Text summary = Text.of("diagnosis.pressure", node, type, age);
        return Optional.of(
            new Suspect(CauseKind.NODE_PRESSURE, node, summary)
                .advise(Text.of("diagnosis.pressure-advice", node.name())));
      }
    }
    return Optional.empty();
  }
}
