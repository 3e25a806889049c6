package dev.tasuki.starter.console.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.starter.console.PageWords;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ParameterInputsTest {
  private static Parameter parameter(
      ParameterType type, Optional<Object> preset, Object... choices) {
    return new Parameter(
        "p",
        type,
        Optional.empty(),
        Optional.empty(),
        false,
        preset,
        List.of(choices),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static Map<String, Object> read(Parameter parameter, String posted) {
    return ParameterInputs.read(List.of(parameter), FormValues.parse(posted.replace("#", "%23")));
  }

  @Test
  void aListOfChoicesKeepsItsOrderAndCanBeEmptied() {
    Parameter hosts = parameter(ParameterType.LIST, Optional.of(List.of("c", "a")), "a", "b", "c");
    PageWords words = new PageWords(Locale.ENGLISH, ZoneOffset.UTC, Instant.EPOCH);

    assertThat(ParameterInputs.of(List.of(hosts), Map.of(), words).getFirst().choices())
        .extracting(Input.Choice::value)
        .containsExactly("c", "a", "b");
    assertThat(read(hosts, "value.p#shown=1&value.p#10=a&value.p#2=c"))
        .containsEntry("p", List.of("c", "a"));
    assertThat(read(hosts, "value.p#shown=1")).containsEntry("p", List.of());
    assertThat(read(parameter(ParameterType.LIST, Optional.empty(), "a"), "value.p#shown=1"))
        .isEmpty();
  }

  @Test
  void aPickedTimeIsInTheZoneOfItsForm() {
    Parameter at = parameter(ParameterType.TIMESTAMP, Optional.empty());

    assertThat(read(at, "value.p=2027-01-08T18:00&value.p#zone=Asia/Tokyo"))
        .containsEntry("p", "2027-01-08T09:00:00Z");
    assertThatThrownBy(() -> read(at, "value.p=2027-01-08T18:00&value.p#zone=Mars"))
        .hasMessageContaining("Mars");
  }
}
