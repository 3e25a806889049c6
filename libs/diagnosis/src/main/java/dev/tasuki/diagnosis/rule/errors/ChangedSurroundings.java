package dev.tasuki.diagnosis.rule.errors;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Onset;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names the only change on the way of a failure that is neither a release nor an edit of settings:
 * a Service that was created again or that got a second workload, or fewer replicas.
 */
public record ChangedSurroundings(Situation situation, Onset onset) {
  /** Failures begin when a Service is deleted, and clients may notice a lost quorum late. */
  private static final Duration NEAR = Duration.ofMinutes(1);

  public static Optional<Suspect> find(Onset onset) {
    ChangedSurroundings around = new ChangedSurroundings(onset.situation(), onset);
    List<Workload> way = onset.way();
    return Stream.concat(
            way.stream()
                .flatMap(caller -> onset.situation().calls(caller).stream())
                .filter(call -> call.service().isPresent())
                .flatMap(
                    call -> around.createdAgain(call).or(() -> around.newBackend(call)).stream()),
            way.stream().flatMap(one -> around.scaledDown(one).stream()))
        .findFirst()
        .map(suspect -> suspect.because(onset.text()).since(onset));
  }

  /** Many proxies look a name up only once, and a new Service has a new address. */
  private Optional<Suspect> createdAgain(Call call) {
    ApiObject service = call.service().orElseThrow();
    Workload caller = call.caller().orElseThrow();
    List<Pod> older =
        caller.live().stream()
            .filter(pod -> pod.worst().started().plus(Onset.TOGETHER).isBefore(service.created()))
            .toList();
    if (older.isEmpty()
        || !isNear(service.created())
        || service.text("/spec/clusterIP").equals("None")
        || situation.services().endpoints(service).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Suspect(
                CauseKind.CONFIG_STALE,
                service,
                Text.of("diagnosis.service-again", service, caller))
            .reason("service")
            .in(caller)
            .because(Phrases.written(situation, service))
            .fix(ProposedFix.restart(caller, older)));
  }

  private Optional<Suspect> newBackend(Call call) {
    ApiObject service = call.service().orElseThrow();
    List<Workload> serving =
        situation.backends(call).stream().filter(one -> !one.ready().isEmpty()).toList();
    List<Workload> added = serving.stream().filter(this::isNew).toList();
    if (added.size() != 1 || serving.size() == 1) {
      return Optional.empty();
    }
    String selector = ApiFields.pairs(service.at("/spec/selector"));
    Text summary = Text.of("diagnosis.new-backend", service, selector, added.getFirst());
    return Optional.of(
        new Suspect(CauseKind.SERVICE_SELECTOR, service, summary)
            .in(onset.workload())
            .advise(Text.of("diagnosis.new-backend-advice", added.getFirst())));
  }

  /** Its first pods have just started, and did not replace earlier ones. */
  private boolean isNew(Workload workload) {
    Instant settled = workload.resource().created().plus(Onset.TOGETHER);
    return workload.ready().stream()
        .anyMatch(pod -> onset.startedThen(pod) && pod.resource().created().isBefore(settled));
  }

  /** Pods were stopped at that moment, and none has taken their place. */
  private Optional<Suspect> scaledDown(Workload workload) {
    Instant from = onset.at().minus(NEAR.multipliedBy(2));
    long stopped =
        situation
            .cluster()
            .events(workload.namespace())
            .filter(event -> event.is("Killing") && isNear(event.at()))
            .map(ApiEvent::about)
            .filter(workload::named)
            .filter(name -> workload.live().stream().noneMatch(pod -> pod.name().equals(name)))
            .distinct()
            .count();
    if (stopped == 0
        || !workload.resource().at("/spec").has("replicas")
        || workload.live().size() != workload.desired()
        || workload.live().stream().anyMatch(pod -> pod.resource().created().isAfter(from))) {
      return Optional.empty();
    }
    long before = workload.desired() + stopped;
    Text summary =
        Text.of("diagnosis.scaled-down", onset.workload(), workload, before, workload.desired());
    return Optional.of(
        new Suspect(CauseKind.CONFIG_CHANGED, workload.resource(), summary)
            .reason("replicas")
            .in(workload)
            .fix(ProposedFix.scale(workload, before, true)));
  }

  private boolean isNear(Instant change) {
    return Duration.between(change, onset.at()).abs().compareTo(NEAR) <= 0;
  }
}
