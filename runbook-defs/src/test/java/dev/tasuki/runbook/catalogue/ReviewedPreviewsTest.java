package dev.tasuki.runbook.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.ReviewedRow;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.expression.TypedExpressions;
import dev.tasuki.runbook.input.GivenInputs;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The facts and probes of the reviewed table of AWS operations fit the models, and judge rightly.
 */
class ReviewedPreviewsTest {
  private static final Instant SINCE = Instant.parse("2026-11-22T09:00:00Z");
  private static final Map<?, ?> CASES = cases();

  private static Map<?, ?> cases() {
    try {
      String text = Files.readString(Path.of("src/test/resources/aws-probes.yaml"));
      return (Map<?, ?>)
          YamlNode.toJson(
              YamlReader.read(new SourceText("aws-probes.yaml", text), new Problems())
                  .orElseThrow());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Stream<Arguments> facts() {
    return AwsServices.names().stream()
        .map(AwsServices::of)
        .flatMap(service ->
            service.reviewedNames().stream()
                .flatMap(name ->
                    service
                        .row(name)
                        .facts()
                        .map(one -> Arguments.of(service.name(), name, one))
                        .stream()));
  }

  static Stream<Arguments> probes() {
    return AwsServices.names().stream()
        .map(AwsServices::of)
        .flatMap(service ->
            service.reviewedNames().stream()
                .flatMap(name ->
                    service
                        .row(name)
                        .probe()
                        .map(one -> Arguments.of(service.name(), name, one))
                        .stream()));
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("facts")
  void factsCanBeRead(String service, String operation, ReviewedRow.FactsRead facts) {
    ContractSchema change = schema(service, operation);
    ContractSchema read = schema(service, facts.read().operation());
    fits(
        change,
        read,
        facts.read(),
        Stream.concat(facts.values().values().stream(), facts.after().values().stream()).toList());
    assertThat(facts.after().keySet()).isSubsetOf(facts.values().keySet());

    Bindings bindings = bindings(change, Map.of(), read, sample(read.output()));
    facts
        .values()
        .values()
        .forEach(
            fact -> assertThat(Expressions.evaluate(new Expression(fact), bindings)).isNotNull());
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("probes")
  void aProbeTellsItsEffectFromWhatElseItMayFind(
      String service, String operation, ReviewedRow.EffectRead probe) {
    ContractSchema change = schema(service, operation);
    ContractSchema read = schema(service, probe.read().operation());
    fits(change, read, probe.read(), List.of(probe.happened(), probe.notHappened()));

    Map<Object, Object> cases =
        new TreeMap<>(CASES.get(operation) instanceof Map<?, ?> own ? own : Map.of());
    Map<?, ?> params = cases.remove("params") instanceof Map<?, ?> given ? given : Map.of();
    assertThat(cases).as("cases of " + operation).containsKeys("happened", "cannot-tell");
    cases.forEach((verdict, answer) -> {
      Bindings bindings = bindings(change, params, read, answer);
      assertThat(Stream.of(probe.happened(), probe.notHappened()))
          .map(condition -> Expressions.test(new Expression(condition), bindings))
          .as("%s: %s", operation, verdict)
          .containsExactly(verdict.equals("happened"), verdict.equals("not-happened"));
      if (verdict.equals("happened")) {
        completed(change.output(), Expressions.renderTree(probe.answer(), bindings));
      }
    });
  }

  private static ContractSchema schema(String service, String operation) {
    return CallAws.CONTRACT
        .facts(new TreeMap<>(Map.of("service", service, "operation", operation)))
        .schema();
  }

  private static void fits(
      ContractSchema change,
      ContractSchema read,
      ReviewedRow.RowRead look,
      List<String> expressions) {
    ValueType params = asGiven(change.input("params").orElseThrow().type());
    TypedExpressions types =
        new TypedExpressions(
            new TreeMap<>(
                Map.of(
                    "params", params, "result", read.output(), "since", new ValueType.Moment())));
    expressions.forEach(text -> assertThat(types.check(text).complaints()).as(text).isEmpty());

    Object with = Expressions.renderTree(look.with(), bindings(change, Map.of(), read, Map.of()));
    assertThat(GivenInputs.complaints(read.inputs(), new TreeMap<>(Map.of("params", with))))
        .filteredOn(complaint -> !complaint.english().contains("characters"))
        .as(look.operation())
        .isEmpty();
  }

  /** A row sees an optional parameter as it is, or not at all. */
  private static ValueType asGiven(ValueType type) {
    return switch (type) {
      case ValueType.Maybe maybe -> asGiven(maybe.of());
      case ValueType.Listing list -> new ValueType.Listing(asGiven(list.of()));
      case ValueType.Structure record ->
          new ValueType.Structure(
              record.name(),
              record.fields().stream()
                  .map(one -> new ValueType.Field(one.name(), asGiven(one.type())))
                  .toList());
      default -> type;
    };
  }

  private static Stream<ContractSchema.Input> fields(ContractSchema schema) {
    return schema.input("params").orElseThrow().fields().stream();
  }

  /** The parameters are the given ones and samples of the required ones, and no others. */
  private static Bindings bindings(
      ContractSchema change, Map<?, ?> given, ContractSchema read, Object answer) {
    SortedMap<Object, Object> params = new TreeMap<>(given);
    fields(change)
        .filter(ContractSchema.Input::required)
        .forEach(one ->
            params.putIfAbsent(
                one.name(), one.words().isEmpty() ? sample(one.type()) : one.example()));
    return Bindings.of(
        Map.of(
            "params",
            params,
            "since",
            SINCE,
            "result",
            Values.fromJson(completed(read.output(), answer), read.output())));
  }

  private static Object completed(ValueType type, Object answer) {
    AnswerCompletion.Completed completed =
        AnswerCompletion.complete(type, new TreeMap<>(), answer, SINCE);
    assertThat(completed.flaws()).isEmpty();
    return completed.answer();
  }

  private static Object sample(ValueType type) {
    return switch (type) {
      case ValueType.Text _ -> "x";
      case ValueType.Bool _ -> true;
      case ValueType.Listing list -> List.of(sample(list.of()));
      case ValueType.Structure record -> {
        SortedMap<String, Object> fields = new TreeMap<>();
        record.fields().forEach(field -> fields.put(field.name(), sample(field.type())));
        yield fields;
      }
      default -> AnswerCompletion.complete(type, new TreeMap<>(), null).answer();
    };
  }
}
