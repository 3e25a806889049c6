package dev.tasuki.starter.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.values.error.RunbookException;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RequestBodiesTest {
  private static final Map<String, Function<byte[], Record>> READERS =
      Map.of(
          "start", RequestBodies::start,
          "decision", RequestBodies::decision,
          "answer", RequestBodies::answer,
          "freeze", RequestBodies::freeze,
          "incident", RequestBodies::incidentCommand);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start    | {"runbook": " "}                                | runbook
          start    | {"runbook": "a", "moed": "execute"}             | moed
          start    | {"runbook": "a", "drill": "true"}               | true or false
          start    | {"runbook": "a", "parameters": []}              | an object of names and values
          decision | {"gate": "g", "verdict": "yes"}                 | approve or deny
          decision | {"gate": "g", "verdict": "deny", "revision": 1.5} | a whole number
          answer   | {"step": "s", "ticked": ["1"]}                  | a list of whole numbers
          freeze   | {"action": "a", "name": "n", "targets": "a"}    | a list of names
          freeze   | {"action": "a", "name": "n", "until": "09:00"}  | 2026-11-22T09:00:00Z
          incident | {"command": {"type": "phase", "phase": "over"}} | investigating, identified
          """)
  void aWrongBodyIsRefusedWithTheFieldOrWhatWasExpected(String reader, String body, String hint) {
    assertThatThrownBy(() -> requireNonNull(READERS.get(reader)).apply(body.getBytes(UTF_8)))
        .isInstanceOf(RunbookException.class)
        .hasMessageContaining(hint);
  }

  @Test
  void omittedFieldsAreEmptyAndAClickIdIsMade() {
    AnswerRequest answer = RequestBodies.answer("{\"step\": \"s\"}".getBytes(UTF_8));
    assertThat(answer.revision()).isZero();
    assertThat(answer.fields()).isEmpty();
    assertThat(answer.ticked()).isEmpty();
    assertThat(answer.clickId()).isNotBlank();
  }

  @Test
  void anIncidentIsReadWithoutSurroundingSpacesAndWithItsSeverityInAnyCase() {
    String body = "{\"opening\": {\"title\": \" Fire \", \"severity\": \"sev2\"}}";
    IncidentOpening opening = RequestBodies.openIncident(body.getBytes(UTF_8)).opening();
    assertThat(opening.title()).isEqualTo("Fire");
    assertThat(opening.severity()).isEqualTo(IncidentSeverity.SEV2);
  }
}
