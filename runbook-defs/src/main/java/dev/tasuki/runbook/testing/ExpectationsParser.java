package dev.tasuki.runbook.testing;

import dev.tasuki.runbook.testing.Expectations.Wanted;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads {@code expect}. */
final class ExpectationsParser {
  private final RunbookTestContext context;
  private final MappingReader reader;

  ExpectationsParser(RunbookTestContext context, MappingReader reader) {
    this.context = context;
    this.reader = reader;
  }

  Expectations read() {
    SortedMap<String, RunState> outcomes = new TreeMap<>();
    Arrays.stream(RunState.values())
        .filter(RunState::outcome)
        .forEach(state -> outcomes.put(state.word(), state));
    Predicate<StepPath> undoing = path -> path.role() == StepPath.Role.UNDO;
    Expectations expect =
        new Expectations(
            wanted("outcome", reader.word("outcome", outcomes)),
            wanted("verified", reader.bool("verified")),
            paths(
                "ran",
                Text.of("test.step.change"),
                path -> path.changes() && path.role() == StepPath.Role.BODY),
            paths("undone", Text.of("test.step.undo"), context::undone),
            paths(
                "finally",
                Text.of("test.step.finally"),
                path -> path.role() == StepPath.Role.FINALLY),
            wanted("message", reader.text("message")),
            paths("asked", Text.of("test.step.gate"), context::asks),
            paths("reads", Text.of("test.step.read"), undoing.negate().and(StepPath::reads)),
            paths("failed-rollbacks", Text.of("test.step.undo"), context::undone)
                .orElseGet(() -> new Wanted<>(List.of(), reader.place())),
            outputs(),
            states(),
            wanted("within", reader.duration("within")),
            inputs(),
            wanted("starts", reader.find("starts")),
            wanted("proposes", reader.find("proposes")));
    reader.done();
    return expect;
  }

  private <T> Optional<Wanted<T>> wanted(String key, Optional<T> value) {
    return value.map(it -> new Wanted<>(it, reader.keyPlace(key)));
  }

  private Optional<Wanted<List<String>>> paths(String key, Text kind, Predicate<StepPath> fits) {
    if (reader.find(key).isEmpty()) {
      return Optional.empty();
    }
    List<String> paths = new ArrayList<>();
    for (Scalar item : reader.texts(key)) {
      context.step(item, kind, fits);
      paths.add(item.text());
    }
    return Optional.of(new Wanted<>(List.copyOf(paths), reader.keyPlace(key)));
  }

  private SortedMap<String, Wanted<YamlNode>> outputs() {
    SortedMap<String, Wanted<YamlNode>> outputs = new TreeMap<>();
    for (Entry entry : reader.entries("outputs")) {
      if (!context.runbook.definition().outputs().containsKey(entry.name())) {
        context.unknown(
            entry.key().place(),
            Text.of("test.output-unknown", context.id(), entry.name()),
            entry.name(),
            context.runbook.definition().outputs().keySet(),
            Text.of("known.outputs"));
      }
      outputs.put(entry.name(), new Wanted<>(entry.value(), entry.key().place()));
    }
    return outputs;
  }

  private SortedMap<String, Wanted<YamlNode>> inputs() {
    SortedMap<String, Wanted<YamlNode>> inputs = new TreeMap<>();
    for (Entry entry : reader.entries("inputs")) {
      context.step(entry.key(), Text.of("test.step.action"), path -> !path.action().isEmpty());
      if (entry.value() instanceof YamlNode.Mapping) {
        inputs.put(entry.name(), new Wanted<>(entry.value(), entry.key().place()));
      } else {
        context.problems.add(
            MappingReader.wrongKind(
                Text.of("subject.quoted", entry.name()), entry.value(), Text.of("expected.names")));
      }
    }
    return inputs;
  }

  private SortedMap<String, Wanted<String>> states() {
    List<String> words = Arrays.stream(StepState.values()).map(StepState::word).toList();
    SortedMap<String, Wanted<String>> states = new TreeMap<>();
    for (Entry entry : reader.entries("states")) {
      context.step(entry.key(), Text.of("subject.a.step"), _ -> true);
      String word = entry.value() instanceof Scalar scalar ? scalar.text() : "";
      if (!words.contains(word)) {
        context.problems.add(
            Problem.error(
                RunbookError.VALUE_OUT_OF_BOUNDS,
                entry.value().place(),
                Text.of("test.state-unknown", entry.name(), word, String.join(", ", words))));
      }
      states.put(entry.name(), new Wanted<>(word, entry.key().place()));
    }
    return states;
  }
}
