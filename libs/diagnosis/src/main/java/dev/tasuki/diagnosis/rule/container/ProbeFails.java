package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.path.PodHealth;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A probe kills the container, or keeps it from being Ready. */
public final class ProbeFails implements PodRule {

  /** With less than so many cores, a runtime takes minutes to start. */
  private static final double STARVED = 0.05;

  @Override
  public Optional<Suspect> check(Failure failure) {
    Container container = failure.container();
    if (failure.killedByProbe()) {
      String probe =
          failure.events("Killing").anyMatch(said -> said.contains("startup"))
              ? "startup"
              : "liveness";
      Text summary = Text.of("diagnosis.liveness", probe, failure.where(), container.restarts());
      return Optional.of(suspect(failure, CauseKind.LIVENESS_PROBE, probe, summary));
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
    Text summary = Text.of("diagnosis.readiness", failure.where(), probe);
    return Optional.of(suspect(failure, CauseKind.READINESS_PROBE, probe, summary));
  }

  private static Suspect suspect(Failure failure, CauseKind kind, String probe, Text summary) {
    ProbeFlaw flaw = flaw(failure, probe);
    Suspect suspect =
        failure
            .suspect(kind, summary)
            .reason(flaw.word())
            .because(explanation(failure, probe, flaw))
            .because(starved(failure, flaw))
            .because(
                said(failure, probe).stream()
                    .findFirst()
                    .map(text -> Text.of("diagnosis.kubelet", Phrases.quoted(text)))
                    .orElse(Text.EMPTY))
            .because(failure.lastError().isPresent() ? failure.log() : Text.EMPTY)
            .advise(advice(flaw));
    TemplateFields own = TemplateFields.probe(probe);
    return failure.orRelease(suspect, failure.release(own).isPresent() ? own : ANY);
  }

  private static ProbeFlaw flaw(Failure failure, String probe) {
    ProbeFlaw flaw = ProbeFlaw.of(failure.container(), probe, said(failure, probe));
    boolean works = PodHealth.hasPassed(failure.workload(), failure.pod(), probe);
    return works && ProbeFlaw.isOfTheProbe(flaw.word()) ? ProbeFlaw.UNKNOWN : flaw;
  }

  /** The latest first. */
  private static List<String> said(Failure failure, String probe) {
    return failure
        .events("Unhealthy")
        .filter(text -> text.toLowerCase(Locale.ROOT).startsWith(probe))
        .toList();
  }

  private static Text explanation(Failure failure, String probe, ProbeFlaw flaw) {
    JsonNode container = failure.container().spec();
    JsonNode spec = container.path(probe + "Probe");
    return switch (flaw) {
      case PORT ->
          Text.of(
              "diagnosis.probe-port",
              spec.findPath("port").asText(),
              String.join(", ", container.findValuesAsText("containerPort")));
      case PROTOCOL ->
          Text.of(
              "diagnosis.probe-protocol",
              spec.has("grpc") ? "gRPC" : spec.at("/httpGet/scheme").asText("HTTP"),
              spec.findPath("port").asText());
      case PATH -> Text.of("diagnosis.probe-path", spec.at("/httpGet/path").asText("/"));
      case TIMING ->
          Text.of(
              "diagnosis.probe-timing",
              failure.container().patience(probe).toSeconds(),
              spec.path("timeoutSeconds").asLong(1));
      case NONE -> Text.of("diagnosis.probe-works");
      case UNKNOWN -> Text.EMPTY;
    };
  }

  private static Text starved(Failure failure, ProbeFlaw flaw) {
    String limit = failure.container().spec().at("/resources/limits/cpu").asText();
    boolean slow = flaw == ProbeFlaw.TIMING || flaw == ProbeFlaw.UNKNOWN;
    return slow && !limit.isEmpty() && ApiFields.quantity(limit) < STARVED
        ? Text.of("diagnosis.probe-cpu", limit)
        : Text.EMPTY;
  }

  private static Text advice(ProbeFlaw flaw) {
    return switch (flaw) {
      case PORT, PROTOCOL, PATH -> Text.of("diagnosis.probe-correct");
      case TIMING -> Text.of("diagnosis.probe-timing-advice");
      case NONE -> Text.of("diagnosis.probe-works-advice");
      case UNKNOWN -> Text.of("diagnosis.probe-advice");
    };
  }
}
