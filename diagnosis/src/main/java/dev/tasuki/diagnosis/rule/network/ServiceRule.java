package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a Service at fault. A flaw in one that nobody misses and nobody has touched is no cause.
 */
public interface ServiceRule extends CallRule {
  Optional<Suspect> check(Situation situation, Call call, ApiObject service);

  @Override
  default Optional<Suspect> check(Situation situation, Call call) {
    return call.service()
        .filter(
            service ->
                !service.at("/spec/selector").isEmpty()
                    && Stream.of("Pod", "Deployment", "StatefulSet")
                        .allMatch(kind -> situation.cluster().hasAll(kind, service.namespace())))
        .filter(service -> call.fails() || suspected(situation, call, service))
        .flatMap(service -> check(situation, call, service));
  }

  private static boolean suspected(Situation situation, Call call, ApiObject service) {
    String of = situation.cluster().snapshot().asked().of();
    return (call.caller().isEmpty() && (of.equals(service.id()) || of.startsWith("Ingress/")))
        || Stream.concat(
                Stream.of(service), situation.backends(call).stream().map(Workload::resource))
            .flatMap(one -> Writes.edits(one).stream())
            .anyMatch(edit -> situation.recent(edit.at()))
        || situation.backends(call).stream()
            .anyMatch(one -> ScaledToZero.scaledDown(situation, one).isPresent());
  }
}
