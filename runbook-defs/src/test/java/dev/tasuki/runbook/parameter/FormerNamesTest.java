package dev.tasuki.runbook.parameter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FormerNamesTest {
  private static final String HEAD = "\ntitle: T\ncategory: c\nowner: '@sre'\ntarget: none\n";
  private static final String DELAY =
      "parameters: { delay: { type: duration, formerly: pause } }\n";
  private static final String USES_IT =
      "steps: [{ assert: \"params.delay < duration('1h')\", message: No. }]\n";
  private static final String BOTH =
      "parameter delay is also given under its former name \"pause\", with another value";

  /** Checks the runbook "a" with a runbook, a block and a guard that have the parameter. */
  private static FilesChecker.Checked check(String body) {
    List<String> files =
        List.of(
            "runbook: a" + HEAD + body,
            "runbook: child" + HEAD + DELAY + USES_IT,
            "block: part\n" + DELAY + USES_IT,
            "guard: safe\n" + DELAY + USES_IT);
    return FilesChecker.check(
        List.of(
            IntStream.range(0, files.size())
                .mapToObj(i -> new SourceText(i + ".yaml", files.get(i)))
                .toList()),
        StandardCatalogue.get());
  }

  private static PinnedRunbook pin(String body) {
    FilesChecker.Checked checked = check(body);
    assertThat(checked.problems()).isEmpty();
    return checked.runbooks().values().iterator().next().pin();
  }

  private static ParameterValues.Checked start(Map<String, ?> given) {
    return ParameterValues.check(pin(DELAY + USES_IT).definition(), given);
  }

  @Test
  void aStartUnderTheFormerNameIsRecordedUnderThePresentOne() {
    assertThat(start(Map.of("pause", "5m")))
        .isEqualTo(start(Map.of("delay", "5m")))
        .matches(ParameterValues.Checked::ok);
  }

  @Test
  void bothNamesMayBeGivenOnlyWithTheSameValue() {
    assertThat(start(Map.of("pause", "300s", "delay", "5m")).complaints()).isEmpty();
    assertThat(start(Map.of("pause", "1m", "delay", "5m")).complaints())
        .extracting(ParameterValues.Complaint::text)
        .containsExactly(BOTH + "; give only delay");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "steps: [{ id: it, run: child, with: { %s } }]",
        "steps: [{ id: it, run: part, with: { %s } }]",
        "premise: [{ safe: { %s } }]\nsteps: [{ wait: 1s }]",
        "steps: [{ finish: { outcome: handed-over, message: M, next: child, with: { %s } } }]",
        DELAY
            + USES_IT
            + "triggers: [{ source: schedule, cron: '0 3 * * *', zone: UTC, with: { %s } }]"
      })
  void aFileThatGivesTheFormerNameMeansThePresentOne(String body) {
    assertThat(pin(body.formatted("pause: 5m"))).isEqualTo(pin(body.formatted("delay: 5m")));
    assertThat(check(body.formatted("pause: soon")).problems())
        .singleElement()
        .matches(problem -> problem.message().contains("\"soon\", expected a duration"));
    assertThat(check(body.formatted("pause: 1m, delay: 5m")).problems())
        .extracting(Problem::message)
        .containsExactly(BOTH);
  }

  @Test
  void aFormerNameCannotBeTheNameOfAnotherParameter() {
    String two = DELAY.replace("} }", "}, pause: { type: duration } }");

    assertThat(check(two + USES_IT).problems())
        .extracting(Problem::message)
        .contains("the former name \"pause\" is already a name of a parameter");
  }

  /** Otherwise the digests of runs that are already stored would change. */
  @Test
  void aParameterWithoutAFormerNameIsStoredWithoutTheField() {
    assertThat(Json.write(pin(DELAY.replace(", formerly: pause", "") + USES_IT)))
        .doesNotContain("formerly");
  }
}
