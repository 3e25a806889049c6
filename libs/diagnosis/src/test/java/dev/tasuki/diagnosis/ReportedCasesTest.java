package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReportedCasesTest {
  static Stream<Named<JsonNode>> cases() throws IOException {
    return Recordings.reportedCases().stream().map(one -> Named.of(one.path("name").asText(), one));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aReportedCaseGetsItsRightAnswer(JsonNode report) {
    Snapshot snapshot = Recordings.reported(report.path("name").asText());
    String finding = Diagnoser.of(snapshot).finding().english();
    assertThat(Recordings.causes(snapshot))
        .as(finding)
        .isEqualTo(ApiFields.texts(report.path("causes")));
    assertThat(ApiFields.texts(report.path("says"))).allMatch(finding::contains, finding);
    assertThat(ApiFields.texts(report.path("never"))).noneMatch(finding::contains);
  }
}
