package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.input.ChangedInputs;
import dev.tasuki.runbook.input.GivenInputs;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@code check} takes, a held run, a test and the worker take too, and nothing else. */
class InputsAgreeTest {
  private static final String ACTION = "sample.read";
  private static final ActionContract<SampleInput, Object> CONTRACT =
      ActionContract.read(ACTION, SampleInput.class, Object.class).build();
  private static final Catalogue CATALOGUE = Catalogue.of(List.of(CONTRACT));

  record SampleInput(
      @Bounds(min = "2", max = "3") Optional<String> text,
      @Bounds(pattern = "[[:alpha:]].") Optional<String> code,
      @Bounds(min = "1", max = "9") Optional<Long> count,
      @Bounds(max = "1h") Optional<Duration> within,
      @Bounds(max = "2", pattern = "[a-z]+") Optional<List<String>> names,
      @Bounds(max = "1") Optional<Map<String, List<String>>> labels,
      Optional<Repeat> word) {}

  static Stream<Arguments> values() {
    return Stream.of(
        // Each of these characters is two chars of Java.
        arguments("text", "𠮷𠮷𠮷", ""),
        arguments("text", "𠮷", "is 1 characters, expected at least 2"),
        arguments("text", "abcd", "is 4 characters"),
        // Java's own patterns judge these three the other way.
        arguments("code", "z1", ""),
        arguments("code", "a\r", ""),
        arguments("code", ":1", "which does not match"),
        arguments("count", 9L, ""),
        arguments("count", 0L, "is 0, expected at least 1 and at most 9"),
        arguments("count", 1.5, "expected int"),
        arguments("within", "60m", ""),
        arguments("within", "61m", "is 61m, expected at most 1h"),
        arguments("names", List.of("long", "longer"), ""),
        arguments("names", List.of("a", "B"), "is \"B\", which does not match"),
        arguments("names", List.of("a", "b", "c"), "is 3 items"),
        arguments("labels", Map.of("a", List.of("x", "y")), ""),
        arguments("labels", Map.of("a", List.of(), "b", List.of()), "is 2 items"),
        arguments("word", "safe", ""),
        arguments("word", "save", "expected one of: safe, token, probe, ask"));
  }

  @ParameterizedTest
  @MethodSource("values")
  void allTakeAValueOrAllRefuseItForTheSameReason(String input, Object value, String refusal) {
    SortedMap<String, Object> with = new TreeMap<>(Map.of(input, value));
    Map<String, List<String>> complaints =
        Map.of(
            "check",
            ofCheck(with),
            "held run",
            Text.inEnglish(new ChangedInputs(CATALOGUE).complaints(ACTION, new TreeMap<>(), with)),
            "test",
            Text.inEnglish(new GivenInputs(CATALOGUE).complaints(ACTION, with)),
            "worker",
            ofWorker(with));
    complaints.forEach((who, said) -> {
      if (refusal.isEmpty()) {
        assertThat(said).as(who).isEmpty();
      } else {
        assertThat(said).as(who).singleElement().asString().contains(input, refusal);
      }
    });
  }

  private static List<String> ofCheck(SortedMap<String, Object> with) {
    String runbook =
        """
        runbook: sample
        title: A sample
        category: node
        owner: "@sre"
        target: cluster
        steps:
          - { id: look, action: %s, with: %s }
        """
            .formatted(ACTION, Json.write(with));
    return RunbookChecker.check(new SourceText("sample.yaml", runbook), CATALOGUE)
        .problems()
        .stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .map(Problem::message)
        .toList();
  }

  private static List<String> ofWorker(SortedMap<String, Object> with) {
    try {
      Inputs.decode(CONTRACT, with);
      return List.of();
    } catch (RunbookException e) {
      return List.of(String.valueOf(e.getMessage()));
    }
  }
}
