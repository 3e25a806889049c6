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
import java.time.Duration;
import java.util.Optional;

/**
 * The containers are Ready, and a readiness gate, such as a load balancer's, keeps the pod from
 * being so.
 */
public final class ReadinessGateFails implements PodRule {
  /** A load balancer registers a new target, and checks it several times. */
  private static final Duration REGISTERING = Duration.ofMinutes(3);

  @Override
  public Optional<Suspect> check(Failure failure) {
    ApiObject pod = failure.pod().resource();
    if (pod.condition("ContainersReady", "True").isEmpty() && !failure.container().ready()) {
      return Optional.empty();
    }
    for (String gate : pod.at("/spec/readinessGates").findValuesAsText("conditionType")) {
      Optional<JsonNode> closed =
          pod.condition(gate, "False").or(() -> pod.condition(gate, "Unknown"));
      boolean judged =
          closed.filter(one -> one.path("reason").asText().startsWith("Target.")).isPresent();
      if (pod.condition(gate, "True").isEmpty()
          && (judged || !failure.situation().within(REGISTERING, pod.created()))) {
        Text said =
            closed
                .map(
                    one ->
                        Text.of(
                            "diagnosis.gate-says",
                            Phrases.quoted(
                                one.path("reason").asText() + ": " + one.path("message").asText())))
                .orElseGet(() -> Text.of("diagnosis.gate-unset"));
        Suspect suspect =
            failure
                .suspect(
                    CauseKind.READINESS_GATE, Text.of("diagnosis.gate", failure.workload(), gate))
                .because(said)
                .advise(Text.of("diagnosis.gate-advice"));
        // A time-out is more often a security group than the program.
        boolean answers =
            closed
                .filter(one -> one.path("reason").asText().equals("Target.ResponseCodeMismatch"))
                .isPresent();
        return Optional.of(
            failure.orRelease(suspect, answers ? ANY : anyOf(READINESS_GATES, PORTS)));
      }
    }
    return Optional.empty();
  }
}
