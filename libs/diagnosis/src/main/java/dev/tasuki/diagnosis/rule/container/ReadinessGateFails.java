package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;
import static dev.tasuki.diagnosis.change.TemplateFields.PORTS;
import static dev.tasuki.diagnosis.change.TemplateFields.READINESS_GATES;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * The containers are Ready, and a readiness gate, such as a load balancer's, keeps the pod from
 * being so.
 */
public final class ReadinessGateFails implements PodRule {

  @Override
  public Optional<Suspect> check(Failure failure) {
    ApiObject pod = failure.pod().resource();
    if (pod.condition("ContainersReady", "True").isEmpty() && !failure.container().ready()) {
      return Optional.empty();
    }
    return pod.at("/spec/readinessGates").findValuesAsText("conditionType").stream()
        .filter(gate -> pod.condition(gate, "True").isEmpty())
        .findFirst()
        .map(gate -> suspect(failure, pod, gate));
  }

  private static Suspect suspect(Failure failure, ApiObject pod, String gate) {
    Optional<JsonNode> closed =
        pod.condition(gate, "False").or(() -> pod.condition(gate, "Unknown"));
    String reason = closed.map(one -> one.path("reason").asText()).orElse("");
    Text said =
        closed
            .map(one -> Phrases.quoted(reason + ": " + one.path("message").asText()))
            .map(words -> Text.of("diagnosis.gate-says", words))
            .orElseGet(() -> Text.of("diagnosis.gate-unset"));
    Suspect suspect =
        failure
            .suspect(CauseKind.READINESS_GATE, Text.of("diagnosis.gate", failure.workload(), gate))
            .because(said)
            .advise(Text.of("diagnosis.gate-advice"));
    // A time-out is more often a security group than the program.
    boolean answers = reason.equals("Target.ResponseCodeMismatch");
    return failure.orRelease(suspect, answers ? ANY : anyOf(READINESS_GATES, PORTS));
  }
}
