package dev.tasuki.starter.console.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.text.ParameterText;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
  void aFormGivesBackEveryValueThatNobodyHasEdited() {
    Random random = new Random(1);
    List<String> pieces =
        List.of("a", " ", ",", "\n", "\r\n", "\"", "[", "]", "\u3000", "\uFEFF", "あ");
    Supplier<String> text =
        () ->
            random
                .ints(random.nextInt(4), 0, pieces.size())
                .mapToObj(pieces::get)
                .collect(Collectors.joining());
    PageWords words = new PageWords(Locale.ENGLISH, ZoneOffset.UTC, Instant.EPOCH);
    for (int i = 0; i < 2_000; i++) {
      boolean list = random.nextBoolean();
      Object value = list ? Stream.generate(text).limit(random.nextInt(3)).toList() : text.get();
      Optional<Object> preset =
          Optional.<Object>of(list ? List.of("x") : "x").filter(_ -> random.nextBoolean());
      Parameter parameter = parameter(list ? ParameterType.LIST : ParameterType.STRING, preset);
      Map<String, Object> given = Map.of("p", value);
      Input shown = ParameterInputs.of(List.of(parameter), given, words).getFirst();
      // A browser sends the line ends of a text area as CRLF, and drops those of a line.
      String sent =
          shown.value().replaceAll("\r\n|\r|\n", shown.type().equals("area") ? "\r\n" : "");
      FormValues form =
          FormValues.NONE.with(shown.name(), sent).with(ParameterInputs.GIVEN, Json.write(given));

      assertThat(ParameterInputs.read(List.of(parameter), FormValues.parse(form.encoded())))
          .isEqualTo(given);
      if (list) {
        assertThat(ParameterText.read(parameter, shown.value()))
            .as("as Slack reads it")
            .contains(value);
      }
    }
  }

  @Test
  void whatIsTypedKeepsItsWhiteSpaceAndAClearedDefaultIsEmpty() {
    Parameter body = parameter(ParameterType.TEXT, Optional.of("x"));

    assertThat(read(body, "value.p=++a%0D%0A++b%0D%0A")).containsEntry("p", "  a\n  b\n");
    assertThat(read(body, "value.p=")).containsEntry("p", "");
    assertThat(read(body, "")).isEmpty();
    assertThat(read(parameter(ParameterType.LIST, Optional.of(List.of("x"))), "value.p="))
        .containsEntry("p", List.of());
    assertThat(read(parameter(ParameterType.LIST, Optional.empty()), "value.p=a,b%0Ac,"))
        .containsEntry("p", List.of("a", "b", "c"));
    assertThat(read(parameter(ParameterType.TEXT, Optional.empty()), "value.p=")).isEmpty();
    assertThat(read(parameter(ParameterType.INT, Optional.of(3L)), "value.p=+")).isEmpty();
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
