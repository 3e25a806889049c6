package dev.tasuki.protocol.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The answers that a worker of an earlier release gives or has stored. */
final class ListedCauseTest {
  private static final Map<String, Object> OLD =
      Map.of("kind", "crash", "object", "Deployment/api", "related", true);

  @Test
  void aCauseWithoutTheLaterFieldsOpensAndIsNotConfirmed() {
    Cause cause = Json.convert(OLD, Cause.class);

    assertThat(cause.confirmed()).isFalse();
    assertThat(cause.basis().english()).isEmpty();
    assertThat(
            ListedCause.in(new ActionAnswer(new TreeMap<>(Map.of("causes", List.of(OLD))), false)))
        .contains(List.of(new ListedCause("Deployment/api", true, false)));
  }

  @Test
  void whatARunbookKeepsUnderTheNameCausesIsNotBelieved() {
    Object own = List.of(Map.of("related", true, "confirmed", true));

    assertThat(ListedCause.in(ActionAnswer.kept(new TreeMap<>(Map.of("causes", own)), false)))
        .isEmpty();
  }
}
