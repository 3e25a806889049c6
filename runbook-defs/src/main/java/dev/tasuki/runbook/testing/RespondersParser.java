package dev.tasuki.runbook.testing;

import dev.tasuki.catalogue.systems.DoTask;
import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.AskedApprovers;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.runbook.testing.PersonAct.Deed;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.TypedJson;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Nothing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads {@code people}. */
final class RespondersParser {
  private static final List<String> DEEDS =
      List.of("approve", "answer", "choose", "pause", "silent");
  private static final List<String> WAYS =
      List.of("retry", "skip", "done", "undo", "abort", "extend", "end-now");

  private final RunbookTestContext context;

  RespondersParser(RunbookTestContext context) {
    this.context = context;
  }

  List<PersonAct> people(List<YamlNode> nodes) {
    List<PersonAct> people = new ArrayList<>();
    for (YamlNode node : nodes) {
      MappingReader.of(node, Text.of("subject.person"), context.problems)
          .flatMap(this::act)
          .ifPresent(people::add);
    }
    return people;
  }

  private Optional<PersonAct> act(MappingReader reader) {
    Optional<Scalar> at = reader.requireScalar("at");
    Optional<StepPath> step =
        at.flatMap(path -> context.step(path, Text.of("test.step.asks"), _ -> true));
    Duration after = reader.duration("after").orElse(Duration.ZERO);
    Optional<Deed> deed = deed(reader, step);
    boolean silent = deed.filter(Deed.Silence.class::isInstance).isPresent();
    Optional<String> by = silent ? reader.text("by") : reader.requireText("by");
    reader.done();
    if (at.isEmpty() || deed.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new PersonAct(reader.place(), at.get().text(), by.orElse("nobody"), after, deed.get()));
  }

  private Optional<Deed> deed(MappingReader reader, Optional<StepPath> step) {
    List<String> written = DEEDS.stream().filter(key -> reader.find(key).isPresent()).toList();
    if (written.size() != 1) {
      context.problems.add(
          Problem.error(
                  written.isEmpty() ? RunbookError.KEY_MISSING : RunbookError.KEY_MISPLACED,
                  written.isEmpty() ? reader.place() : reader.keyPlace(written.get(1)),
                  Text.of(
                      "test.one-response-each",
                      written.stream()
                          .map(Text::literal)
                          .reduce((one, other) -> Text.of("word.both", one, other))
                          .orElseGet(() -> Text.of("word.none"))))
              .withHint(Text.of("write.one-of", String.join(", ", DEEDS))));
      skipDetails(reader);
      return Optional.empty();
    }
    Optional<Deed> deed =
        switch (written.getFirst()) {
          case "approve" -> decision(reader, step);
          case "answer" -> form(reader, step);
          case "choose" -> choice(reader);
          case "pause" -> reader.duration("pause").map(Deed.Pause::new);
          default -> reader.bool("silent").filter(is -> is).map(_ -> new Deed.Silence());
        };
    skipDetails(reader);
    return deed;
  }

  private static void skipDetails(MappingReader reader) {
    reader.skip("reason");
    reader.skip("leave");
    reader.skip("fields");
    reader.skip("input");
    reader.skip("proof");
    reader.skip("for");
  }

  private Optional<Deed> decision(MappingReader reader, Optional<StepPath> step) {
    step.filter(found -> found.step().filter(context::hasGate).isEmpty())
        .ifPresent(found -> misplaced(reader, "approve", found, Text.of("test.cannot.gate")));
    return reader
        .bool("approve")
        .map(yes ->
            yes
                ? new Deed.Approve()
                : new Deed.Deny(reader.text("reason").orElse("the test says so")));
  }

  private Optional<Deed> form(MappingReader reader, Optional<StepPath> step) {
    List<Entry> entries = reader.entries("answer");
    if (step.isPresent()) {
      if (step.get().step().orElse(null) instanceof Step.Ask ask) {
        entries.forEach(entry -> field(ask, entry));
      } else if (step.get().step().filter(AskedApprovers::isTask).isEmpty()
          && !step.get().action().equals(DoTask.NAME)) {
        misplaced(reader, "answer", step.get(), Text.of("test.cannot.form"));
      }
    }
    return Optional.of(new Deed.Fill(answer(step, entries)));
  }

  private void field(Step.Ask ask, Entry entry) {
    Optional<FormField> field =
        ask.fields().stream()
            .filter(one -> one.parameter().name().equals(entry.name()))
            .findFirst();
    if (field.isEmpty()) {
      context.unknown(
          entry.key().place(),
          Text.of("test.field-unknown", ask.name(), entry.name()),
          entry.name(),
          ask.fields().stream().map(one -> one.parameter().name()).toList(),
          Text.of("known.fields"));
    } else if (!(entry.value() instanceof Nothing)
        && ParameterReading.of(field.get().parameter(), value(field.get(), entry.value()))
            instanceof ParameterReading.Bad bad) {
      context.problems.add(
          Problem.error(
              RunbookError.VALUE_WRONG_KIND,
              entry.value().place(),
              Text.of("test.field-wrong", entry.name(), entry.value().kind(), bad.expected())));
    }
  }

  private void misplaced(MappingReader reader, String key, StepPath step, Text why) {
    context.problems.add(
        Problem.error(
                RunbookError.KEY_MISPLACED,
                reader.keyPlace(key),
                Text.of("test.response-impossible", step.example(), why, key))
            .withHint(Text.of("test.response-impossible.hint")));
  }

  private Optional<Deed> choice(MappingReader reader) {
    SortedMap<String, String> ways = new TreeMap<>();
    WAYS.forEach(way -> ways.put(way, way));
    String reason = reader.text("reason").orElse("the test says so");
    boolean leave = reader.bool("leave").orElse(false);
    SortedMap<String, Object> fields = values(reader.entries("fields"));
    SortedMap<String, Object> inputs = values(reader.entries("input"));
    Optional<String> proof = reader.text("proof");
    reader.duration("for").ifPresent(time -> fields.put("by", DurationText.write(time)));
    Optional<String> way = reader.word("choose", ways);
    way.ifPresent(chosen -> {
      only(reader, chosen, "fields", "done");
      only(reader, chosen, "proof", "done");
      only(reader, chosen, "input", "retry");
      only(reader, chosen, "for", "extend");
    });
    return way.map(chosen ->
        new Deed.Choose(
            chosen,
            reason,
            leave,
            chosen.equals("retry") ? inputs : fields,
            chosen.equals("done") ? proof.orElse("the test says so") : ""));
  }

  private void only(MappingReader reader, String way, String key, String fits) {
    if (!way.equals(fits) && reader.find(key).isPresent()) {
      context.problems.add(
          Problem.error(
              RunbookError.KEY_MISPLACED,
              reader.keyPlace(key),
              Text.of("test.wrong-choice", key, fits, way)));
    }
  }

  private static Object value(FormField field, YamlNode node) {
    return TypedJson.of(node, ParameterReading.typeOf(field.parameter()));
  }

  private static SortedMap<String, Object> answer(Optional<StepPath> step, List<Entry> entries) {
    SortedMap<String, Object> values = values(entries);
    if (step.flatMap(StepPath::step).orElse(null) instanceof Step.Ask ask) {
      for (FormField field : ask.fields()) {
        entries.stream()
            .filter(entry -> entry.name().equals(field.parameter().name()))
            .filter(entry -> values.containsKey(entry.name()))
            .forEach(entry -> values.put(entry.name(), value(field, entry.value())));
      }
    }
    return values;
  }

  /** The values as a user would type them. A number keeps its spelling until its type is known. */
  private static SortedMap<String, Object> values(List<Entry> entries) {
    SortedMap<String, Object> values = new TreeMap<>();
    for (Entry entry : entries) {
      if (!(entry.value() instanceof Nothing)) {
        boolean letters =
            entry.value() instanceof Scalar scalar
                && scalar.value() instanceof Number
                && TypedJson.losesLetters(scalar);
        values.put(
            entry.name(),
            letters ? ((Scalar) entry.value()).text() : YamlNode.toJson(entry.value()));
      }
    }
    return values;
  }
}
