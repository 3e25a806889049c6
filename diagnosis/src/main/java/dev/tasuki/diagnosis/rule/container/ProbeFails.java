package dev.tasuki.diagnosis.rule.container;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A probe kills the container, or keeps it from being Ready. */
public final class ProbeFails implements PodRule {
  private static final Duration STARTING = Duration.ofSeconds(30);

  @Override
  public Optional<Suspect> check(Failure failure) {
    Container container = failure.container();
    if (failure.killedByProbe()) {
      String probe =
          failure.events("Killing").anyMatch(said -> said.contains("startup"))
              ? "startup"
              : "liveness";
      return Optional.of(
          suspect(
              failure,
              CauseKind.LIVENESS_PROBE,
              probe,
              Text.of("diagnosis.liveness", probe, failure.where(), container.restarts())));
    }
    String probe =
        container.spec().has("startupProbe") && !container.status().path("started").asBoolean()
            ? "startup"
            : "readiness";
    JsonNode spec = container.spec().path(probe + "Probe");
    if (!container.running()
        || container.ready()
        || spec.isMissingNode()
        || failure.situation().within(Duration.ofMinutes(10), container.ended())) {
      return Optional.empty();
    }
    Duration patience = STARTING.plusSeconds(spec.path("initialDelaySeconds").asLong());
    boolean wrong =
        !undeclared(container, spec).isEmpty()
            || said(failure, probe)
                .filter(text -> text.matches(".*statuscode: 4\\d\\d.*"))
                .isPresent();
    if (!wrong && failure.situation().within(patience, container.started())) {
      return Optional.empty();
    }
    return Optional.of(
        suspect(
            failure,
            CauseKind.READINESS_PROBE,
            probe,
            Text.of("diagnosis.readiness", failure.where(), probe)));
  }

  private static Suspect suspect(Failure failure, CauseKind kind, String probe, Text summary) {
    JsonNode spec = failure.container().spec().path(probe + "Probe");
    Suspect suspect =
        failure
            .suspect(kind, summary)
            .because(
                said(failure, probe)
                    .map(text -> Text.of("diagnosis.kubelet", Phrases.quoted(text)))
                    .orElse(Text.EMPTY))
            .because(undeclared(failure.container(), spec))
            .because(
                failure
                    .lastWords()
                    .filter(line -> !line.contains("INFO"))
                    .map(_ -> failure.log())
                    .orElse(Text.EMPTY))
            .advise(Text.of("diagnosis.probe-advice"));
    String own = probe + "Probe";
    return failure.orRelease(suspect, failure.release(own).isPresent() ? own : Failure.ANY_FIELD);
  }

  private static Optional<String> said(Failure failure, String probe) {
    return failure
        .events("Unhealthy")
        .filter(text -> text.toLowerCase(Locale.ROOT).startsWith(probe))
        .findFirst();
  }

  private static Text undeclared(Container container, JsonNode probe) {
    List<String> declared = container.spec().findValuesAsText("containerPort");
    JsonNode port = probe.findPath("port");
    return port.isNumber() && !declared.isEmpty() && !declared.contains(port.asText())
        ? Text.of("diagnosis.probe-port", port.asText(), String.join(", ", declared))
        : Text.EMPTY;
  }
}
