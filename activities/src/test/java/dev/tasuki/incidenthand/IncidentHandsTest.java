package dev.tasuki.incidenthand;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activity.HandList;
import dev.tasuki.activity.HandsOfYaml;
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.incident.GetIncident;
import dev.tasuki.catalogue.incident.OpenIncident;
import dev.tasuki.catalogue.incident.StartDiagnoses;
import dev.tasuki.catalogue.incident.UpdateIncident;
import dev.tasuki.hands.IncidentHands;
import dev.tasuki.incident.IncidentCommand;
import dev.tasuki.incident.IncidentOpening;
import dev.tasuki.incident.IncidentView;
import dev.tasuki.incident.rule.IncidentSeverity;
import dev.tasuki.outbound.Systems;
import dev.tasuki.problem.RunbookError;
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

class IncidentHandsTest {
  private static final String RUN = "node-replace/prod-a/n1";

  private final RecordedIncidents incidents = new RecordedIncidents();
  private final HandsOfYaml hands =
      new HandsOfYaml(
          new HandList(
              IncidentHands.on(
                  incidents,
                  HandsOfYaml.configuration(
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
    hands.act(
        OpenIncident.CONTRACT,
        Map.of("title", "Down", "impact", impact, "atLeast", least, "security", security));
    assertThat(incidents.opened).extracting(IncidentOpening::severity).containsExactly(severity);
  }

  @Test
  void anOpenIncidentIsJoinedAndRaisedButNeverLowered() {
    incidents.open = Optional.of(RecordedIncidents.ID);
    assertThat(hands.act(OpenIncident.CONTRACT, Map.of("title", "Down", "impact", "none")))
        .isEqualTo(new OpenIncident.Output(false, RecordedIncidents.ID));
    assertThat(incidents.told.values()).containsExactly(new IncidentCommand.Join(RUN));
    hands.act(OpenIncident.CONTRACT, Map.of("title", "Down", "security", true));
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
      hands.act(UpdateIncident.CONTRACT, input);
      hands.act(UpdateIncident.CONTRACT, input);
      assertThat(incidents.told).hasSize(1);
      kinds.add(incidents.told.firstEntry().getValue().getClass());
    }
    assertThat(kinds).hasSameSizeAs(UpdateIncident.CONTRACT.variants().all());
  }

  @ParameterizedTest
  @CsvSource({"severity,SEV2", "phase,monitoring", "todo-ticket,1"})
  void aSubjectThatIsNoneGetsAnExample(String op, String example) {
    assertThat(
            hands.fails(
                RunbookError.INPUT_INVALID,
                UpdateIncident.CONTRACT,
                Map.of("op", op, "id", "1", "subject", "9999999999")))
        .endsWith("such as \"" + example + "\"");
    assertThat(incidents.told).isEmpty();
  }

  @Test
  void aRepeatedStepLeavesItsCandidatesOnce() {
    Map<String, Object> input = Map.of("id", "142", "candidates", List.of("node-replace node=n1"));
    hands.act(StartDiagnoses.CONTRACT, input);
    hands.act(StartDiagnoses.CONTRACT, input);
    assertThat(incidents.diagnoses.values()).containsExactly(List.of("node-replace node=n1"));
  }

  @Test
  void theRunThatAsksIsNoObstacleAndTheReviewSkipsWeekends() {
    incidents.obstacles =
        Stream.of(RUN, "node-replace/prod-a/n")
            .map(run -> new IncidentView.Obstacle(run, IncidentView.Cause.RUN, run, ""))
            .toList();
    GetIncident.Output read = hands.act(GetIncident.CONTRACT, Map.of("id", "142"));
    assertThat(read.obstacles()).containsExactly("The run node-replace/prod-a/n has not ended");
    assertThat(read.reviewDue()).isEqualTo(RecordedIncidents.OPENED.plus(Duration.ofDays(14)));
  }
}
