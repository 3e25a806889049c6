package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.Values;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Evaluates the expressions of a scenario on what its cluster and AWS hold now.
 *
 * @param fixed values of {@code vars} that are not read anew
 */
record WatchedValues(Sandbox sandbox, Map<String, JsonNode> watch, Map<String, Object> fixed) {
  private static final Pattern VARIABLE = Pattern.compile("vars\\.(\\w+)");

  /** The same with one more value. */
  WatchedValues with(String name, JsonNode value) {
    Map<String, Object> more = new TreeMap<>(fixed);
    more.put(name, plain(value));
    return new WatchedValues(sandbox, watch, more);
  }

  Object evaluate(String expression) {
    return Expressions.needed(new Expression(expression), bindings(expression));
  }

  double number(String expression) {
    return ((Number) evaluate(expression)).doubleValue();
  }

  /** A condition on a field or an item that is not there does not hold. */
  boolean holds(String condition) {
    try {
      return Expressions.test(new Expression(condition), bindings(condition));
    } catch (RunbookException e) {
      if (Expressions.lacksKey(e) || String.valueOf(e.getCause()).contains("out of bounds")) {
        return false;
      }
      throw e;
    }
  }

  String text(String template) {
    return Expressions.text(new Template(template), bindings(template));
  }

  JsonNode fill(JsonNode tree) {
    if (tree.isObject()) {
      ObjectNode filled = Json.mapper().createObjectNode();
      tree.forEachEntry((key, value) -> filled.set(text(key), fill(value)));
      return filled;
    }
    if (tree.isArray()) {
      return Json.mapper().createArrayNode().addAll(tree.valueStream().map(this::fill).toList());
    }
    return tree.isTextual()
        ? Json.mapper().valueToTree(Expressions.renderTree(tree.asText(), bindings(tree.asText())))
        : tree;
  }

  /** The values that an expression names. */
  SortedMap<String, Object> named(String expression) {
    SortedMap<String, Object> values = new TreeMap<>();
    VARIABLE
        .matcher(expression)
        .results()
        .forEach(found -> values.computeIfAbsent(found.group(1), this::value));
    return values;
  }

  JsonNode call(String operation, JsonNode with) {
    return sandbox.aws().call(operation, with.isObject() ? fill(with).toString() : "{}");
  }

  RealCluster cluster() {
    return (RealCluster) sandbox.kubernetes();
  }

  private Bindings bindings(String expression) {
    return Bindings.of(
        Map.of("vars", named(expression), "now", Instant.now().truncatedTo(ChronoUnit.SECONDS)));
  }

  private Object value(String name) {
    JsonNode where = watch.get(name);
    return where == null ? fixed.getOrDefault(name, Map.of()) : plain(read(where));
  }

  private JsonNode read(JsonNode where) {
    if (where.isTextual()) {
      return cluster().find(text(where.asText())).orElse(Json.mapper().missingNode());
    }
    if (where.has("resource")) {
      return sandbox.aws().resource(text(where.path("resource").asText()));
    }
    try {
      return call(where.path("operation").asText(), where.path("with"));
    } catch (IllegalArgumentException refused) {
      if (String.valueOf(refused.getMessage()).matches("(?s).*(NotFound|NoSuch).*")) {
        return Json.mapper().missingNode();
      }
      throw refused;
    }
  }

  private static Object plain(JsonNode value) {
    if (value.isArray()) {
      return value.valueStream().map(WatchedValues::plain).toList();
    }
    if (value.isValueNode() && !value.isNull()) {
      return Values.fromCel(Json.convert(value, Object.class)).orElse(value.asText());
    }
    SortedMap<String, Object> members = new TreeMap<>();
    value
        .propertyStream()
        .filter(member -> !member.getValue().isNull())
        .forEach(member -> members.put(member.getKey(), plain(member.getValue())));
    return members;
  }
}
