package dev.tasuki.testrunner.result;

import dev.tasuki.catalogue.aws.operation.AwsSpelling;
import dev.tasuki.runbook.testing.Expectations;
import dev.tasuki.runbook.testing.Expectations.Wanted;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.testrunner.AskedTriggers;
import dev.tasuki.testrunner.Observed;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.yaml.TypedJson;
import dev.tasuki.values.yaml.YamlNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compares a test case's expectations with its actual results. */
public final class CaseComparison {
  private final Observed seen;
  private final List<Finding> findings = new ArrayList<>();

  private CaseComparison(Observed seen) {
    this.seen = seen;
  }

  /** Everything that differs, in the order of importance. */
  public static List<Finding> of(RunbookTestCase test, Observed seen) {
    CaseComparison comparison = new CaseComparison(seen);
    seen.failures()
        .forEach(failure -> comparison.findings.add(Finding.failure(test.place(), failure)));
    comparison.compare(test.expect());
    return List.copyOf(comparison.findings);
  }

  private void compare(Expectations expect) {
    String state = seen.view().map(RunView::state).map(RunState::word).orElse("not begun");
    expect.outcome().ifPresent(wanted -> texts("outcome", wanted, wanted.value().word(), state));
    String verified =
        seen.view().flatMap(it -> it.results().verified()).map(String::valueOf).orElse("(none)");
    expect
        .verified()
        .ifPresent(wanted -> texts("verified", wanted, wanted.value().toString(), verified));
    expect.message().ifPresent(this::message);
    expect.ran().ifPresent(wanted -> lists("ran", wanted, seen.ran()));
    expect.undone().ifPresent(wanted -> lists("undone", wanted, seen.undone()));
    expect.lastly().ifPresent(wanted -> lists("finally", wanted, seen.lastly()));
    expect.asked().ifPresent(wanted -> lists("asked", wanted, seen.asked()));
    expect.reads().ifPresent(wanted -> lists("reads", wanted, seen.reads()));
    lists("failed-rollbacks", expect.failedRollbacks(), seen.failedRollbacks());
    expect.proposes().ifPresent(this::proposes);
    expect.outputs().forEach(this::output);
    expect.states().forEach(this::state);
    expect.inputs().forEach(this::input);
    expect
        .within()
        .filter(wanted -> seen.took().compareTo(wanted.value()) > 0)
        .ifPresent(wanted ->
            texts(
                "within",
                wanted,
                "≤ " + DurationText.write(wanted.value()),
                DurationText.write(seen.took())));
  }

  private void proposes(Wanted<YamlNode> wanted) {
    SortedMap<String, Object> last = new TreeMap<>();
    for (RunProposal proposal : seen.view().map(it -> it.results().proposals()).orElse(List.of())) {
      last.put("runbook", proposal.runbook());
      last.put("params", proposal.parameters());
      last.put("title", seen.view().flatMap(it -> it.results().fix()).orElse(""));
    }
    if (wanted.value() instanceof YamlNode.Mapping) {
      named("proposes", wanted, last);
    } else {
      texts(
          "proposes",
          wanted,
          Json.write(YamlNode.toJson(wanted.value())),
          last.isEmpty() ? "false" : Json.write(last));
    }
  }

  private void message(Wanted<String> wanted) {
    if (!seen.message().contains(wanted.value())) {
      texts("message", wanted, "… " + wanted.value() + " …", seen.message());
    }
  }

  private void output(String name, Wanted<YamlNode> wanted) {
    Optional<Object> value = Optional.ofNullable(seen.outputs().get(name));
    String expected = Json.write(TypedJson.like(wanted.value(), value));
    texts("outputs." + name, wanted, expected, value.map(Json::write).orElse("(none)"));
  }

  private void input(String path, Wanted<YamlNode> wanted) {
    SortedMap<String, Object> called = seen.inputs().getOrDefault(path, new TreeMap<>());
    YamlNode written = wanted.value();
    if (written instanceof YamlNode.Mapping inputs) {
      Problems twice = new Problems();
      String service = String.valueOf(called.get("service"));
      written =
          AwsSpelling.inInput(inputs, service, String.valueOf(called.get("operation")), twice);
      twice.sorted().forEach(one -> findings.add(Finding.failure(one.place(), one.text())));
    }
    named("inputs." + path, new Wanted<>(written, wanted.place()), called);
  }

  /** Compares what a mapping names, and nothing else. */
  private void named(String what, Wanted<YamlNode> wanted, SortedMap<String, Object> actual) {
    if (wanted.value() instanceof YamlNode.Mapping map) {
      for (YamlNode.Entry entry : map.entries()) {
        Optional<Object> value = Optional.ofNullable(actual.get(entry.name()));
        if (entry.value() instanceof YamlNode.Mapping
            && value.orElse(null) instanceof Map<?, ?> inside) {
          SortedMap<String, Object> inner = new TreeMap<>();
          inside.forEach((name, one) -> inner.put(String.valueOf(name), one));
          named(what + "." + entry.name(), new Wanted<>(entry.value(), entry.key().place()), inner);
        } else {
          texts(
              what + "." + entry.name(),
              new Wanted<>(entry.value(), entry.key().place()),
              Json.write(TypedJson.like(entry.value(), value)),
              value.map(Json::write).orElse("(none)"));
        }
      }
    }
  }

  /** Compares the runs that an alert would start with those expected. */
  public static List<Finding> of(RunbookTestCase test, AskedTriggers.Found found) {
    CaseComparison comparison =
        new CaseComparison(
            new Observed(
                Optional.empty(),
                Text.sentences(found.failures()).english(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>(),
                Duration.ZERO,
                List.of(),
                new TreeMap<>(),
                new TreeMap<>()));
    Expectations expect = test.expect();
    expect.message().ifPresent(comparison::message);
    Optional<Wanted<YamlNode>> starts = expect.starts();
    if (starts.isEmpty()) {
      comparison.findings.add(Finding.failure(test.place(), Text.of("test.alert-needs-starts")));
    } else if (!(starts.get().value() instanceof YamlNode.Mapping)) {
      comparison.texts(
          "starts",
          starts.get(),
          "false",
          found.starts().isEmpty() ? "false" : Json.write(found.starts()));
    } else if (found.starts().isEmpty()) {
      String why = Text.sentences(found.failures()).english();
      comparison.texts(
          "starts",
          starts.get(),
          "a run",
          why.isEmpty() ? Text.of("test.no-trigger").english() : "nothing: " + why);
    } else {
      comparison.named("starts", starts.get(), found.starts().getFirst());
    }
    return List.copyOf(comparison.findings);
  }

  private void state(String path, Wanted<String> wanted) {
    String actual =
        seen.view()
            .flatMap(view ->
                view.steps().stream()
                    .filter(step -> step.path().equals(path))
                    .map(step -> step.state().word())
                    .findFirst())
            .orElse("(none)");
    texts("states." + path, wanted, wanted.value(), actual);
  }

  private void texts(String what, Wanted<?> wanted, String expected, String actual) {
    if (!expected.equals(actual)) {
      findings.add(new Finding(wanted.place(), what, expected, actual, List.of()));
    }
  }

  private void lists(String what, Wanted<List<String>> wanted, List<String> actual) {
    List<String> expected = wanted.value();
    if (!seen.inSameOrder(expected, actual)) {
      findings.add(
          new Finding(
              wanted.place(),
              what,
              "[" + String.join(", ", expected) + "]",
              "[" + String.join(", ", actual) + "]",
              difference(expected, actual).stream().map(Text::literal).toList()));
    }
  }

  /** Line by line along the longest common part. */
  private static List<String> difference(List<String> expected, List<String> actual) {
    int[][] common = new int[expected.size() + 1][actual.size() + 1];
    for (int i = expected.size() - 1; i >= 0; i--) {
      for (int j = actual.size() - 1; j >= 0; j--) {
        common[i][j] =
            expected.get(i).equals(actual.get(j))
                ? common[i + 1][j + 1] + 1
                : Math.max(common[i + 1][j], common[i][j + 1]);
      }
    }
    List<String> lines = new ArrayList<>();
    int i = 0;
    int j = 0;
    while (i < expected.size() || j < actual.size()) {
      if (i < expected.size() && j < actual.size() && expected.get(i).equals(actual.get(j))) {
        lines.add("  " + expected.get(i));
        i++;
        j++;
      } else if (j == actual.size()
          || (i < expected.size() && common[i + 1][j] >= common[i][j + 1])) {
        lines.add("- " + expected.get(i));
        i++;
      } else {
        lines.add("+ " + actual.get(j));
        j++;
      }
    }
    return lines;
  }
}
