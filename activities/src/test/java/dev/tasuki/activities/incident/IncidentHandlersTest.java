package dev.tasuki.activities.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.shipped.IncidentHandlers;
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.incident.GetIncident;
import dev.tasuki.catalogue.incident.OpenIncident;
import dev.tasuki.catalogue.incident.StartDiagnoses;
import dev.tasuki.catalogue.incident.UpdateIncident;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.values.error.RunbookError;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentHandlersTest {
  private static final String RUN = "node-replace/prod-a/n1";

  private final RecordedIncidents incidents = new RecordedIncidents();
  private final HandlersOfYaml handlers =
      new HandlersOfYaml(
          new HandlerList(
              IncidentHandlers.on(
                  incidents,
                  HandlersOfYaml.configuration(
                      "people: { members: { aiko: {} }, groups: { '@csirt': [aiko] } }\nincidents: { csirt: '@csirt' }")),
              Set.of()),
          Systems.NONE);

  @ParameterizedTest
  @CsvSource({
    "unknown,SEV4,false,SEV1",
    "some,SEV4,false,SEV3",
    "some,SEV2,false,SEV2",
    "most,SEV2,false,SEV1",
    "none,SEV4,true,SEV2"
  })
  void theWorseOfImpactAndLeastSeverityCounts(
      String impact, String least, boolean security, IncidentSeverity severity) {
    handlers.act(
        OpenIncident.CONTRACT,
        Map.of("title", "Down", "impact", impact, "atLeast", least, "security", security));
    assertThat(incidents.opened).extracting(IncidentOpening::severity).containsExactly(severity);
  }

  @Test
  void anOpenIncidentIsJoinedAndRaisedButNeverLowered() {
    incidents.open = Optional.of(RecordedIncidents.ID);
    assertThat(handlers.act(OpenIncident.CONTRACT, Map.of("title", "Down", "impact", "none")))
        .isEqualTo(new OpenIncident.Output(false, RecordedIncidents.ID));
    assertThat(incidents.told.values()).containsExactly(new IncidentCommand.Join(RUN));
    handlers.act(OpenIncident.CONTRACT, Map.of("title", "Down", "security", true));
    assertThat(incidents.told.values())
        .containsExactlyInAnyOrder(
            new IncidentCommand.Join(RUN),
            new IncidentCommand.SetSeverity(IncidentSeverity.SEV1, ""),
            new IncidentCommand.Call("@csirt", "Down"));
    assertThat(incidents.opened).isEmpty();
  }

  @Test
  void everyOpIsACommandAndARepeatedStepCountsOnce() {
    Map<String, String> subjects = Map.of("severity", "SEV1", "phase", "resolved");
    Set<Class<?>> kinds = new HashSet<>();
    for (Variant variant : UpdateIncident.CONTRACT.variants().all()) {
      String op = Objects.requireNonNull(variant.when().get("op"));
      Map<String, String> input =
          Map.of("op", op, "id", RecordedIncidents.ID, "subject", subjects.getOrDefault(op, "1"));
      incidents.told.clear();
      handlers.act(UpdateIncident.CONTRACT, input);
      handlers.act(UpdateIncident.CONTRACT, input);
      assertThat(incidents.told).hasSize(1);
      kinds.add(incidents.told.firstEntry().getValue().getClass());
    }
    assertThat(kinds).hasSameSizeAs(UpdateIncident.CONTRACT.variants().all());
  }

  @ParameterizedTest
  @CsvSource({"severity,SEV2", "phase,monitoring", "todo-ticket,1"})
  void aSubjectThatIsNoneGetsAnExample(String op, String example) {
    assertThat(
            handlers.fails(
                RunbookError.INPUT_INVALID,
                UpdateIncident.CONTRACT,
                Map.of("op", op, "id", "1", "subject", "9999999999")))
        .endsWith("such as \"" + example + "\"");
    assertThat(incidents.told).isEmpty();
  }

  @Test
  void aRepeatedStepLeavesItsCandidatesOnce() {
    Map<String, Object> input = Map.of("id", "142", "candidates", List.of("node-replace node=n1"));
    handlers.act(StartDiagnoses.CONTRACT, input);
    handlers.act(StartDiagnoses.CONTRACT, input);
    assertThat(incidents.diagnoses.values()).containsExactly(List.of("node-replace node=n1"));
  }

  @Test
  void theRunThatAsksIsNoObstacleAndTheReviewSkipsWeekends() {
    incidents.obstacles =
        Stream.of(RUN, "node-replace/prod-a/n")
            .map(run -> new IncidentView.Obstacle(run, IncidentView.Cause.RUN, run, ""))
            .toList();
    GetIncident.Output read = handlers.act(GetIncident.CONTRACT, Map.of("id", "142"));
    assertThat(read.obstacles()).containsExactly("The run node-replace/prod-a/n has not ended");
    assertThat(read.reviewDue()).isEqualTo(RecordedIncidents.OPENED.plus(Duration.ofDays(14)));
  }
}
