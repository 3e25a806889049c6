package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a Service at fault. A flaw in one that nobody misses and nobody has touched is no cause.
 */
public interface ServiceRule extends CallRule {
  Optional<Suspect> check(Situation situation, Call call, ApiObject service);

  @Override
  default Optional<Suspect> check(Situation situation, Call call) {
    if (call.service().isEmpty()) {
      return Optional.empty();
    }
    ApiObject service = call.service().get();
    boolean allRead =
        Stream.of("Pod", "Deployment", "StatefulSet")
            .allMatch(kind -> situation.cluster().hasAll(kind, service.namespace()));
    if (service.at("/spec/selector").isEmpty() || !allRead) {
      return Optional.empty();
    }
    return call.fails()
            || isWanted(situation, call, service)
            || wasTouched(situation, call, service)
        ? check(situation, call, service)
        : Optional.empty();
  }

  /**
   * Whether the Service is the subject of the diagnosis, receives external requests, or is called
   * while requests fail.
   */
  private static boolean isWanted(Situation situation, Call call, ApiObject service) {
    if (call.caller().isPresent()) {
      return situation.traffic().fails() || !situation.otherErrors(call.caller().get()).isEmpty();
    }
    String asked = situation.cluster().snapshot().asked().of();
    return asked.equals(service.id())
        || asked.startsWith("Ingress/")
        || situation.services().isRoutedTo(service)
        || missesItsNamesake(situation, service);
  }

  private static boolean missesItsNamesake(Situation situation, ApiObject service) {
    return situation.services().backends(service).isEmpty()
        && situation.subject().workloads().stream()
            .anyMatch(one ->
                one.resource().name().equals(service.name())
                    && !one.ready().isEmpty()
                    && situation.services().of(one).isEmpty());
  }

  private static boolean wasTouched(Situation situation, Call call, ApiObject service) {
    List<Workload> backends = situation.backends(call);
    return Stream.concat(Stream.of(service), backends.stream().map(Workload::resource))
            .flatMap(one -> Writes.edits(one).stream())
            .anyMatch(edit -> situation.recent(edit.at()))
        || backends.stream().anyMatch(one -> ScaledToZero.scaledDown(situation, one).isPresent());
  }
}
