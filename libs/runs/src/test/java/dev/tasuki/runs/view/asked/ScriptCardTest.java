package dev.tasuki.runs.view.asked;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptCardTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Undo of: Stop;Start | Undo of: Stop, Start (2 steps run this script)
          Start;Start         | Start (2 steps run this script)
          On a;On b;On c      | On a (3 steps run this script)
          """)
  void aScriptThatTwoDifferentStepsShareNamesBoth(String titles, String expected) {
    List<ShownScript> steps =
        Stream.of(titles.split(";"))
            .map(title ->
                new ShownScript(
                    title,
                    "script.run",
                    new TreeMap<>(Map.of("script", "appctl start")),
                    new TreeMap<>()))
            .toList();

    assertThat(ScriptCard.of(steps, Locale.ENGLISH))
        .extracting(ScriptCard::title)
        .containsExactly(expected);
  }
}
