package dev.tasuki.runbook.testing;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.aws.operation.AwsSpelling;
import dev.tasuki.catalogue.aws.state.ComposedRead;
import dev.tasuki.catalogue.aws.state.ComposedRequest;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.catalogue.value.AnswerCompletion.Flaw;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.TypedJson;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads {@code answers}. */
final class ReplyParser {
  private static final SortedMap<String, RunbookError> ERRORS =
      new TreeMap<>(
          Map.of(
              "transient", RunbookError.TARGET_TRANSIENT,
              "throttled", RunbookError.TARGET_THROTTLED,
              "conflict", RunbookError.TARGET_CONFLICT,
              "denied", RunbookError.TARGET_DENIED,
              "not-found", RunbookError.TARGET_NOT_FOUND,
              "invalid", RunbookError.TARGET_INVALID,
              "unknown", RunbookError.OUTCOME_UNKNOWN));
  private static final SortedMap<String, Boolean> CRASHES =
      new TreeMap<>(Map.of("before", false, "after", true));

  private final RunbookTestContext context;

  ReplyParser(RunbookTestContext context) {
    this.context = context;
  }

  SortedMap<String, List<Reply>> answers(List<Entry> entries) {
    SortedMap<String, List<Reply>> answers = new TreeMap<>();
    for (Entry entry : entries) {
      if (context.runbook.guards().containsKey(entry.name())) {
        answers.put(entry.name(), script(entry, this::guard));
        continue;
      }
      List<ActionFacts> types = types(entry.name());
      if (types.isEmpty()) {
        unknown(entry.key());
      } else {
        answers.put(entry.name(), script(entry, node -> reply(entry.name(), node, types)));
      }
    }
    return answers;
  }

  private void unknown(Scalar key) {
    SortedSet<String> known = new TreeSet<>(context.runbook.guards().keySet());
    for (StepPath path : context.paths.all()) {
      if (!path.action().isEmpty()) {
        known.add(path.name().equals("undo") ? path.example() : path.name());
        known.add(path.action());
        ComposedRead.of(path.action())
            .ifPresent(
                read -> read.requests().forEach(one -> known.add(path.name() + "/" + one.name())));
      }
    }
    context.unknown(
        key.place(),
        Text.of("test.nothing-to-answer", context.id(), key.text()),
        key.text(),
        known,
        Text.of("known.names-here"));
  }

  /** The outputs of all steps that may get the answer. */
  private List<ActionFacts> types(String key) {
    List<ActionFacts> types = new ArrayList<>();
    for (StepPath path : context.paths.all()) {
      String pattern = StepPaths.pattern(key);
      if (path.action().equals(key)
          || path.pattern().equals(pattern)
          || path.pattern().endsWith("/" + pattern)) {
        path.facts().ifPresent(types::add);
      }
    }
    ofGuard(key).ifPresent(types::add);
    requests(StepPaths.pattern(key)).forEach(request -> types.add(ActionFacts.of(request.facts())));
    if (types.isEmpty() && context.runbook.actions().containsKey(key)) {
      types.add(context.runbook.facts(key));
    }
    return types.stream().distinct().toList();
  }

  /** The requests of composed reads that may get the answer, in the body and in guards. */
  private List<ComposedRequest> requests(String key) {
    List<ComposedRequest> found = new ArrayList<>();
    context
        .paths
        .all()
        .forEach(path -> found.addAll(RequestPaths.answered(key, path.pattern(), path.action())));
    context
        .runbook
        .guards()
        .forEach((id, guard) -> {
          for (PlacedStep placed : Outline.of(guard).placedSteps()) {
            if (placed.step() instanceof Step.Action step) {
              found.addAll(
                  RequestPaths.answered(key, id + "/" + pathInGuard(placed), step.action()));
            }
          }
        });
    return found;
  }

  /** A read in a guard, by {@code GUARD/STEP} or {@code GUARD/BLOCK/STEP}. */
  private Optional<ActionFacts> ofGuard(String key) {
    int slash = key.indexOf('/');
    return Optional.ofNullable(context.runbook.guards().get(key.substring(0, Math.max(0, slash))))
        .stream()
        .flatMap(guard -> Outline.of(guard).placedSteps().stream())
        .filter(placed ->
            pathInGuard(placed).equals(key.substring(slash + 1))
                || placed.step().name().equals(key.substring(slash + 1)))
        .map(PlacedStep::step)
        .flatMap(step ->
            step instanceof Step.Action action
                ? Stream.of(context.runbook.facts(action.action(), action.with()))
                : Stream.empty())
        .findFirst();
  }

  private static String pathInGuard(PlacedStep placed) {
    return Outline.block(placed).map(block -> pathInGuard(block) + "/").orElse("")
        + placed.step().name();
  }

  private interface One {
    Optional<Reply> read(YamlNode node);
  }

  private List<Reply> script(Entry entry, One one) {
    List<YamlNode> nodes =
        entry.value() instanceof Listing list ? list.items() : List.of(entry.value());
    if (nodes.isEmpty()) {
      context.problems.add(
          Problem.error(
                  RunbookError.VALUE_OUT_OF_BOUNDS,
                  entry.value().place(),
                  Text.of("test.answers.empty", entry.name()))
              .withHint(Text.of("test.answers.empty.hint")));
    }
    List<Reply> replies = new ArrayList<>();
    for (YamlNode node : nodes) {
      one.read(node).ifPresent(replies::add);
    }
    return replies;
  }

  private Optional<Reply> guard(YamlNode node) {
    return MappingReader.of(node, Text.of("subject.answer.guard"), context.problems)
        .flatMap(reader -> {
          reader.require("holds");
          Optional<Reply> holds = reader.bool("holds").map(Reply.Holds::new);
          reader.done();
          return holds;
        });
  }

  private Optional<Reply> reply(String key, YamlNode node, List<ActionFacts> types) {
    if (node instanceof Mapping map) {
      SortedMap<String, RunbookError> errors = errors(types);
      if (map.entry("error").isPresent() && (!isField("error", types) || isError(map, errors))) {
        return MappingReader.of(node, Text.of("subject.error", key), context.problems)
            .flatMap(reader -> error(reader, errors));
      }
      if (map.entry("crash").isPresent() && !isField("crash", types)) {
        return MappingReader.of(node, Text.of("subject.crash", key), context.problems)
            .flatMap(reader -> crash(key, reader, types));
      }
    }
    Optional<Object> answer = fitting(key, node, types);
    if (answer.isEmpty()) {
      return Optional.empty();
    }
    SortedMap<String, Object> output = new TreeMap<>();
    if (answer.get() instanceof Map<?, ?> fields) {
      fields.forEach((name, value) -> output.put(String.valueOf(name), value));
    }
    return Optional.of(new Reply.Says(output));
  }

  /**
   * Whether the mapping scripts an error. This holds even if the result has an "error" field, since
   * no test sets only that field to an error keyword.
   */
  private static boolean isError(Mapping map, SortedMap<String, RunbookError> errors) {
    return map.entries().stream()
            .allMatch(entry -> entry.name().equals("error") || entry.name().equals("message"))
        && map.entry("error")
            .filter(
                entry -> entry.value() instanceof Scalar word && errors.containsKey(word.text()))
            .isPresent();
  }

  private static boolean isField(String name, List<ActionFacts> types) {
    return types.stream()
        .anyMatch(type ->
            type.output() instanceof ValueType.Structure structure
                && structure.fields().stream().anyMatch(field -> field.name().equals(name)));
  }

  /** Only a workflow or a script can fail after it has started, and so count as a change. */
  private static SortedMap<String, RunbookError> errors(List<ActionFacts> types) {
    SortedMap<String, RunbookError> errors = new TreeMap<>(ERRORS);
    if (types.stream().anyMatch(type -> type.repeat() == Repeat.ATTACH)) {
      errors.put("failed", RunbookError.SCRIPT_FAILED);
    }
    return errors;
  }

  private Optional<Reply> error(MappingReader reader, SortedMap<String, RunbookError> errors) {
    Optional<String> message = reader.text("message");
    Optional<Reply> error =
        reader
            .word("error", errors)
            .map(code ->
                new Reply.Fails(
                    code, message.map(Text::literal).orElse(Text.of("test.default-reason"))));
    reader.done();
    return error;
  }

  private Optional<Reply> crash(String key, MappingReader reader, List<ActionFacts> types) {
    Optional<Boolean> after = reader.word("crash", CRASHES);
    Optional<Reply> then = reader.find("then").flatMap(node -> reply(key, node, types));
    reader.done();
    return after.map(is -> new Reply.Crashes(is, then));
  }

  /** An answer by an action's name may fit only some of its steps. */
  private Optional<Object> fitting(String key, YamlNode node, List<ActionFacts> types) {
    if (!(node instanceof Mapping)) {
      context.problems.add(
          MappingReader.wrongKind(Text.of("subject.answer", key), node, Text.of("expected.reply")));
      return Optional.empty();
    }
    record Read(YamlNode written, Object answer, List<Flaw> flaws) {}
    Read best =
        types.stream()
            .map(type -> {
              YamlNode written = AwsSpelling.inAnswer(node, type.output(), context.problems);
              Object given = TypedJson.of(written, type.output());
              return new Read(
                  written,
                  given,
                  AnswerCompletion.complete(type.output(), new TreeMap<>(), given, Instant.EPOCH)
                      .flaws());
            })
            .min(Comparator.comparingInt(read -> read.flaws().size()))
            .orElseGet(() -> new Read(node, YamlNode.toJson(node), List.of()));
    for (Flaw flaw : best.flaws()) {
      Problem problem =
          Problem.error(
              RunbookError.TEST_ANSWER_UNFIT,
              FlawLocator.of(best.written(), flaw.path()),
              Text.of("test.answer-wrong", key, flaw.message()));
      context.problems.add(flaw.hint().map(problem::withHint).orElse(problem));
    }
    return best.flaws().isEmpty() ? Optional.of(best.answer()) : Optional.empty();
  }
}
