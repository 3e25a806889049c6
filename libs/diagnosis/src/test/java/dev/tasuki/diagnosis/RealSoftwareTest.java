package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.path.TeamKnowledge;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class RealSoftwareTest {
  static Stream<Named<JsonNode>> cases() throws IOException {
    return Recordings.softwareCases().stream().map(one -> Named.of(one.path("name").asText(), one));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aFaultGetsItsCauseAloneAndAHealthySystemGetsNone(JsonNode recorded) {
    Snapshot snapshot = Recordings.software(recorded.path("name").asText());
    Diagnose.Output found = Diagnoser.of(snapshot);

    assertThat(Recordings.causes(snapshot))
        .as(found.finding().english())
        .isEqualTo(ApiFields.texts(recorded.path("causes")));
    assertThat(found.finding().english()).contains(recorded.path("says").asText());
    assertThat(found.harmed()).isEqualTo(recorded.path("harmed").asBoolean());
    assertThat(found.finding().in(Locale.JAPANESE))
        .doesNotContain(" has answered ", " times since ");
  }

  @Test
  void theFrontLeadsToTheCauseThreeCallsAway() {
    assertThat(
            Recordings.causes(
                Recordings.about(Recordings.software("shop-db-lock-exhausts-pool"), "Service/web")))
        .containsExactly("server StatefulSet/postgres manual");
  }

  /** Its provider hangs, which only its own log says. */
  private static Snapshot withPayments(String pointer, String value) {
    return Recordings.setting(
        Recordings.software("shop-provider-does-not-answer"),
        "Deployment/payments",
        pointer,
        value);
  }

  @Test
  void aLineThatATeamHasMarkedAsNormalIsNoCauseButTheHarmStays() {
    Snapshot marked =
        withPayments(
            "/metadata/annotations",
            "{'tasuki.dev/normal-lines': 'cache miss\\ncharge failed*deadline'}");

    assertThat(Recordings.causes(marked)).isEmpty();
    assertThat(Diagnoser.of(marked).harmed()).isTrue();
    assertThat(Diagnoser.of(marked).finding().english())
        .contains("has answered 500", "No rule names a cause", "A lead: ")
        .doesNotContain("No cause was found");
  }

  private static Snapshot withRows(String yaml) {
    Snapshot snapshot = Recordings.software("shop-provider-does-not-answer");
    return Recordings.with(
        snapshot,
        Json.write(
            Map.of(
                "kind",
                "ConfigMap",
                "data",
                Map.of("rows.yaml", yaml),
                "metadata",
                Map.of(
                    "name",
                    "rows",
                    "namespace",
                    snapshot.asked().namespace(),
                    "labels",
                    Map.of(TeamKnowledge.ROWS, "true")))));
  }

  @Test
  void aRowOfATeamComesBeforeTheShippedOnes() {
    Snapshot snapshot =
        withRows(
            "rows: [{ codes: pay-1, says: create charge, fault: server, en: The provider is down., ja: 決済事業者が停止しています。, next: ./status }]");
    Cause cause = Diagnoser.of(snapshot).causes().getFirst();

    assertThat(cause.error()).isEqualTo("ConfigMap/rows:pay-1");
    assertThat(cause.summary().english()).contains("api.cardpay.example", "The provider is down.");
    assertThat(cause.summary().in(Locale.JAPANESE)).contains("決済事業者");
    assertThat(cause.fix().text().english()).endsWith("./status");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rows: [|no valid YAML",
        "just text|has no",
        "rows: [{ codes: a, says: abc, fault: moon, en: x }]|rows.1.fault",
        "rows: [{ codes: a, sys: abc }]|rows.1.sys",
        "rows: [{ codes: a, says: '*', fault: normal, en: x }]|row 1 needs"
      })
  void rowsThatCannotBeUsedAreNamedAndChangeNothing(String yaml, String why) {
    Snapshot snapshot = withRows(yaml);

    assertThat(Recordings.causes(snapshot))
        .containsExactly("dependency Deployment/payments manual");
    assertThat(Diagnoser.of(snapshot).leads().getFirst().summary().english())
        .contains("rows.yaml", why);
  }
}
