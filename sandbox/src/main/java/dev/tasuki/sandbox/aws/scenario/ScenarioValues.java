package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Splitter;
import dev.tasuki.sandbox.aws.wire.MemberTrees;
import dev.tasuki.sandbox.aws.wire.WireOperation;
import dev.tasuki.sandbox.aws.wire.WireShape;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.TypedJson;
import dev.tasuki.values.yaml.YamlNode;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;

/** Turns values of a scenario into JSON, and holds them against the model. */
final class ScenarioValues {
  private final Problems problems;
  private final Locale language;
  private final Optional<WireOperation> operation;

  /** The operation is empty for an entry that applies to several. */
  ScenarioValues(Problems problems, Locale language, Optional<WireOperation> operation) {
    this.problems = problems;
    this.language = language;
    this.operation = operation;
  }

  Optional<WireOperation> operation() {
    return operation;
  }

  JsonNode input(MappingReader entry, String key) {
    return members(entry, key, operation.map(WireOperation::input));
  }

  JsonNode output(MappingReader entry, String key) {
    return members(entry, key, operation.map(WireOperation::output));
  }

  /** The value of a key; an empty mapping if it is left out. */
  JsonNode members(MappingReader entry, String key, Optional<WireShape> shape) {
    return entry.find(key).map(node -> read(key, node, shape)).orElseGet(MemberTrees::object);
  }

  JsonNode read(String name, YamlNode node, Optional<WireShape> wanted) {
    Optional<WireShape> shape = wanted.filter(known -> !known.type().equals("document"));
    return switch (node) {
      case YamlNode.Nothing nothing -> NullNode.getInstance();
      case YamlNode.Scalar scalar -> scalar(name, scalar, shape);
      case YamlNode.Listing list -> {
        Optional<WireShape> item =
            shape.filter(known -> fits(name, node, known, Set.of("list"))).map(WireShape::item);
        yield MemberTrees.array()
            .addAll(list.items().stream().map(each -> read(name, each, item)).toList());
      }
      case YamlNode.Mapping mapping -> {
        Optional<WireShape> parent =
            shape.filter(known -> fits(name, node, known, Set.of("map", "structure")));
        ObjectNode result = MemberTrees.object();
        for (YamlNode.Entry entry : mapping.entries()) {
          result.set(
              entry.name(),
              read(
                  entry.name(),
                  entry.value(),
                  parent.flatMap(known -> child(name, known, entry.name(), entry.key().place()))));
        }
        yield result;
      }
    };
  }

  /** The type of the parameter that a path with dots leads to. */
  Optional<WireShape> parameter(String path, Place place) {
    Optional<WireShape> shape = operation.map(WireOperation::input);
    for (String name : Splitter.on('.').omitEmptyStrings().split(path)) {
      shape = shape.flatMap(parent -> child("request", parent, name, place));
    }
    return shape;
  }

  private Optional<WireShape> child(String what, WireShape parent, String name, Place place) {
    if (parent.type().equals("document")) {
      return Optional.empty();
    }
    if (parent.type().equals("map") || (parent.type().equals("list") && name.matches("[0-9]+"))) {
      return Optional.of(parent.item());
    }
    Optional<WireShape> member = parent.member(name);
    if (member.isEmpty()) {
      unknown(
          place,
          Text.of("demo.aws.member", what, name).in(language),
          name,
          parent.members().keySet());
    }
    return member;
  }

  void unknown(Place place, String message, String name, Collection<String> known) {
    Problem problem = Problem.error(RunbookError.REFERENCE_UNKNOWN, place, Text.literal(message));
    problems.add(
        NearestName.of(name, known)
            .map(near ->
                problem.withHint(Text.literal(Text.of("demo.aws.nearest", near).in(language))))
            .orElse(problem));
  }

  private JsonNode scalar(String name, YamlNode.Scalar scalar, Optional<WireShape> shape) {
    JsonNode value =
        Json.mapper().valueToTree(TypedJson.losesLetters(scalar) ? scalar.text() : scalar.value());
    List<MatchResult> placeholders =
        ScenarioTemplates.PLACEHOLDER.matcher(scalar.text()).results().toList();
    for (MatchResult found : placeholders) {
      Place place = scalar.placeOf(found.start(), found.group().length());
      if (!ScenarioTemplates.NAMES.contains(found.group(1))) {
        unknown(
            place,
            Text.of(
                    "demo.aws.placeholder",
                    found.group(1),
                    String.join(", ", ScenarioTemplates.NAMES))
                .in(language),
            found.group(1),
            ScenarioTemplates.NAMES);
      } else if (found.group(1).equals("request")) {
        parameter(found.group(2), place);
      }
    }
    if (shape.isEmpty() || !placeholders.isEmpty()) {
      return value;
    }
    try {
      return shape.get().conform(value);
    } catch (IllegalArgumentException wrongType) {
      wrongType(name, scalar, shape.get());
      return value;
    }
  }

  private boolean fits(String name, YamlNode node, WireShape shape, Set<String> types) {
    if (!types.contains(shape.type())) {
      wrongType(name, node, shape);
    }
    return types.contains(shape.type());
  }

  private void wrongType(String name, YamlNode node, WireShape shape) {
    problems.error(
        RunbookError.VALUE_WRONG_KIND,
        node.place(),
        Text.literal(Text.of("demo.aws.type", name, shape.type()).in(language)));
  }
}
