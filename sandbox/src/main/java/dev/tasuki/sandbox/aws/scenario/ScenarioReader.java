package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import dev.tasuki.sandbox.aws.scenario.AnswerRule.LaterState;
import dev.tasuki.sandbox.aws.scenario.AnswerRule.ResourceUse;
import dev.tasuki.sandbox.aws.scenario.AnswerRule.ResourceVerb;
import dev.tasuki.sandbox.aws.scenario.AwsScenario.SetupCall;
import dev.tasuki.sandbox.aws.scenario.FaultRule.AwsFault;
import dev.tasuki.sandbox.aws.wire.WireModels;
import dev.tasuki.sandbox.aws.wire.WireOperation;
import dev.tasuki.sandbox.aws.wire.WireShape;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses a scenario's YAML. The result is valid only if no problem was reported. */
final class ScenarioReader {
  private static final long MOST = 1_000_000_000;

  private final WireModels models;
  private final Problems problems;
  private final Locale language;
  private final ScenarioValues untyped;

  ScenarioReader(WireModels models, Problems problems, Locale language) {
    this.models = models;
    this.problems = problems;
    this.language = language;
    this.untyped = new ScenarioValues(problems, language, Optional.empty());
  }

  Optional<AwsScenario> read(YamlNode root) {
    return mapping(
        root,
        Text.of("demo.aws.scenario").in(language),
        file ->
            Optional.of(
                new AwsScenario(
                    resources(file),
                    entries(file, "setup", this::setup),
                    entries(file, "answers", this::answer),
                    entries(file, "faults", this::fault))));
  }

  private <T> Optional<T> mapping(
      YamlNode node, String what, Function<MappingReader, Optional<T>> read) {
    return MappingReader.of(node, Text.literal(what), problems)
        .flatMap(entry -> {
          Optional<T> result = read.apply(entry);
          result.ifPresent(whole -> entry.done());
          return result;
        });
  }

  private <T> List<T> entries(
      MappingReader parent, String key, Function<MappingReader, Optional<T>> read) {
    return parent.list(key).stream()
        .flatMap(node -> mapping(node, Text.of("demo.aws.entry", key).in(language), read).stream())
        .toList();
  }

  private Map<String, JsonNode> resources(MappingReader file) {
    Map<String, JsonNode> all = new LinkedHashMap<>();
    file.mapping("resources")
        .ifPresent(kinds -> {
          for (YamlNode.Entry kind : kinds.unread()) {
            for (YamlNode.Entry one : kinds.entries(kind.name())) {
              all.put(
                  kind.name() + "/" + one.name(),
                  untyped.read(one.name(), one.value(), Optional.empty()));
            }
          }
        });
    return all;
  }

  private Optional<SetupCall> setup(MappingReader entry) {
    ScenarioValues values = values(entry);
    requireOneOperation(entry);
    return values
        .operation()
        .map(operation ->
            new SetupCall(
                entry.place(),
                operation,
                values.input(entry, "with"),
                resourceName(entry, "as", values),
                entry.text("account"),
                entry.text("region")));
  }

  private Optional<AnswerRule> answer(MappingReader entry) {
    ScenarioValues values = values(entry);
    atMostOne(entry, "resource", "create", "delete");
    atMostOne(entry, "answer", "error");
    Optional<Long> pageSize = entry.whole("page-size", 1, MOST);
    if (pageSize.isPresent()) {
      requireOneOperation(entry);
      values
          .operation()
          .filter(operation -> !PagedAnswers.possible(operation))
          .ifPresent(operation ->
              problems.error(
                  RunbookError.KEY_MISPLACED,
                  entry.keyPlace("page-size"),
                  Text.literal(Text.of("demo.aws.pages", operation.fullName()).in(language))));
    }
    if (entry.find("status").isPresent() || entry.find("message").isPresent()) {
      entry.require("error");
    }
    return Optional.of(
        new AnswerRule(
            filter(entry, values),
            use(entry, values),
            values.output(entry, "answer"),
            entry.bool("fill").orElse(false),
            pageSize,
            error(entry)));
  }

  private Optional<ResourceUse> use(MappingReader entry, ScenarioValues values) {
    for (ResourceVerb verb : ResourceVerb.values()) {
      Optional<String> name = resourceName(entry, verb.name().toLowerCase(Locale.ROOT), values);
      if (name.isPresent()) {
        return Optional.of(
            new ResourceUse(
                verb,
                name.get(),
                entry.text("missing"),
                values.members(entry, "while", Optional.empty()),
                values.members(entry, "set", Optional.empty()),
                entries(entry, "then", later -> later(later, values))));
      }
    }
    if (Stream.of("missing", "while", "set", "then")
            .filter(key -> entry.find(key).isPresent())
            .count()
        > 0) {
      entry.require("resource");
    }
    return Optional.empty();
  }

  private Optional<LaterState> later(MappingReader entry, ScenarioValues values) {
    atMostOne(entry, "set", "delete");
    if (entry.find("after-reads").isEmpty()) {
      entry.require("after");
    }
    return Optional.of(
        new LaterState(
            entry.duration("after").orElse(Duration.ZERO),
            entry.whole("after-reads", 0, MOST).orElse(0L),
            values.members(entry, "set", Optional.empty()),
            entry.bool("delete").orElse(false)));
  }

  private Optional<FaultRule> fault(MappingReader entry) {
    ScenarioValues values = values(entry);
    RequestFilter filter = filter(entry, values);
    SortedMap<String, Supplier<AwsFault>> kinds = new TreeMap<>();
    kinds.put("throttled", () -> new FaultRule.Throttling(error(entry)));
    kinds.put("denied", () -> new FaultRule.AccessDenial(error(entry)));
    kinds.put("error", () -> new FaultRule.ErrorAt(Moment.BEFORE_EFFECT, error(entry)));
    kinds.put("error-after-effect", () -> new FaultRule.ErrorAt(Moment.AFTER_EFFECT, error(entry)));
    kinds.put("lost-request", () -> new FaultRule.ConnectionCut(Moment.BEFORE_EFFECT));
    kinds.put("lost-answer", () -> new FaultRule.ConnectionCut(Moment.AFTER_EFFECT));
    kinds.put(
        "slow",
        () ->
            new FaultRule.SlowRequest(
                entry.duration(required(entry, "for")).orElse(Duration.ZERO)));
    kinds.put("stale", () -> new FaultRule.StaleRead(entry.duration("for"), error(entry)));
    kinds.put(
        "altered", () -> new FaultRule.AlteredAnswer(values.output(entry, required(entry, "set"))));
    kinds.put("partial", () -> partial(entry, values));
    return entry
        .word(required(entry, "fault"), kinds)
        .map(kind -> new FaultRule(filter, kind.get()));
  }

  private AwsFault partial(MappingReader entry, ScenarioValues values) {
    requireOneOperation(entry);
    Optional<String> items = entry.requireText("items");
    Optional<WireShape> item =
        items.flatMap(path -> values.parameter(path + ".0", entry.keyPlace("items")));
    return new FaultRule.PartialFailure(
        items.orElse(""),
        values.members(entry, required(entry, "failing"), item),
        values.output(entry, "report"));
  }

  private static String required(MappingReader entry, String key) {
    entry.require(key);
    return key;
  }

  private static SimulatedError error(MappingReader entry) {
    return new SimulatedError(
        entry.text("error"),
        entry.text("message"),
        entry.whole("status", 400, 599).map(Long::intValue));
  }

  private static RequestFilter filter(MappingReader entry, ScenarioValues values) {
    return new RequestFilter(
        pattern(entry.text("operation").orElse("")),
        values.input(entry, "when"),
        entry.text("account"),
        entry.text("region"),
        entry.whole("skip", 0, MOST).orElse(0L),
        entry.whole("times", 1, MOST).orElse(Long.MAX_VALUE));
  }

  private static Pattern pattern(String name) {
    return Pattern.compile(
        Splitter.on('*').splitToStream(name).map(Pattern::quote).collect(Collectors.joining(".*")));
  }

  private ScenarioValues values(MappingReader entry) {
    return new ScenarioValues(
        problems, language, entry.requireScalar("operation").flatMap(this::operation));
  }

  private Optional<WireOperation> operation(YamlNode.Scalar written) {
    String name = written.text();
    String service = name.split(":", 2)[0];
    if (models.serviceNames().stream().noneMatch(pattern(service).asMatchPredicate())) {
      untyped.unknown(
          written.place(),
          Text.of("demo.aws.service", service).in(language),
          service,
          models.serviceNames());
    } else if (!service.contains("*")
        && models.namesBeside(name).stream().noneMatch(pattern(name).asMatchPredicate())) {
      untyped.unknown(
          written.place(),
          Text.of("demo.aws.operation", name).in(language),
          name,
          models.namesBeside(name));
    }
    return models.operation(name);
  }

  private void requireOneOperation(MappingReader entry) {
    entry
        .scalar("operation")
        .filter(name -> name.text().contains("*"))
        .ifPresent(name ->
            problems.error(
                RunbookError.NAME_INVALID,
                name.place(),
                Text.literal(Text.of("demo.aws.one.operation", name.text()).in(language))));
  }

  private Optional<String> resourceName(MappingReader entry, String key, ScenarioValues values) {
    return entry
        .scalar(key)
        .map(name -> {
          if (!name.text().matches("[^/]+/.+")) {
            problems.error(
                RunbookError.NAME_INVALID,
                name.place(),
                Text.literal(Text.of("demo.aws.resource", name.text()).in(language)));
          }
          return values.read(key, name, Optional.empty()).asText();
        });
  }

  private void atMostOne(MappingReader entry, String... keys) {
    List<String> given = Stream.of(keys).filter(key -> entry.find(key).isPresent()).toList();
    if (given.size() > 1) {
      problems.error(
          RunbookError.KEY_MISPLACED,
          entry.keyPlace(given.get(1)),
          Text.literal(Text.of("demo.aws.both", given.get(0), given.get(1)).in(language)));
    }
  }
}
