package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RecordedFaultsTest {
  static Stream<Named<JsonNode>> cases() throws IOException {
    return Recordings.cases().stream().map(one -> Named.of(one.path("name").asText(), one));
  }

  @Test
  void neitherAFaultNorAMissingWorkloadIsClear() {
    assertThat(Diagnoser.of(Recordings.of("cordoned.broken")).clear()).isFalse();
    assertThat(
            Diagnoser.of(Recordings.about(Recordings.of("cordoned.healthy"), "Deployment/typo"))
                .clear())
        .isFalse();
  }

  @Test
  void anImageIsPinnedOnlyIfReadyPodsStillRunItsTag() {
    Snapshot newTag = Recordings.of("image-missing.broken");
    Snapshot sameTag = Json.read(Json.write(newTag).replace("app:v401", "app:v1"), Snapshot.class);

    assertThat(Diagnoser.of(newTag).causes().getFirst().reason()).isEmpty();
    assertThat(Diagnoser.of(sameTag).offer().runbook()).isEqualTo("image-pull-recover");
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aFaultGetsItsCausesAndNoOthers(JsonNode fault) {
    Snapshot snapshot = Recordings.of(fault.path("name").asText() + ".broken");
    Text finding = Diagnoser.of(snapshot).finding();
    assertThat(Recordings.causes(snapshot))
        .as(finding.english())
        .isEqualTo(
            ApiFields.texts(fault.path("causes")).stream()
                .map(cause -> cause.replace("$NS", snapshot.asked().namespace()))
                .toList());
    assertThat(ApiFields.texts(fault.path("says")))
        .allSatisfy(part -> assertThat(finding.english()).contains(part));
    assertThat(finding.english()).contains(snapshot.asked().namespace()).hasSizeLessThan(1100);
    assertThat(finding.in(Locale.JAPANESE)).contains("。");
  }

  @ParameterizedTest
  @MethodSource("cases")
  void whatLooksAlikeAndIsHealthyHasNoCauseAndGetsNoAllClear(JsonNode fault) {
    Snapshot snapshot = Recordings.of(fault.path("name").asText() + ".healthy");
    assertThat(Diagnoser.of(snapshot).finding().english())
        .startsWith("No cause was found")
        .contains("not an all-clear");
    assertThat(Diagnoser.of(snapshot).clear()).isTrue();
    assertThat(Recordings.causes(Recordings.about(snapshot, ""))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aDeniedReadIsNamedAndNothingIsCalledMissingForIt(JsonNode fault) {
    Snapshot healthy = Recordings.of(fault.path("name").asText() + ".healthy");
    for (String kind :
        List.of("Service", "EndpointSlice", "ConfigMap", "Event", "ReplicaSet", "Deployment")) {
      Diagnose.Output answer = Diagnoser.of(Recordings.denying(healthy, kind));
      assertThat(answer.causes()).as(kind).isEmpty();
      assertThat(answer.clear()).as(kind).isFalse();
      assertThat(answer.finding().english())
          .contains(kind + " (denied)")
          .doesNotContain("does not exist");
    }
  }
}
