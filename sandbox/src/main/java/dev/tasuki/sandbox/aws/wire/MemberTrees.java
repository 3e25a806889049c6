package dev.tasuki.sandbox.aws.wire;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Splitter;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** Looks into, compares and combines parameters and answers. No argument is changed. */
public final class MemberTrees {
  private MemberTrees() {}

  public static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  public static ArrayNode array() {
    return JsonNodeFactory.instance.arrayNode();
  }

  /** An item by its number, or a member by its name: in another case if there is none in this. */
  public static JsonNode child(JsonNode parent, String name) {
    if (parent.isArray() && name.matches("[0-9]{1,9}")) {
      return parent.path(Integer.parseInt(name));
    }
    return parent.has(name)
        ? parent.path(name)
        : parent
            .propertyStream()
            .filter(entry -> entry.getKey().equalsIgnoreCase(name))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(MissingNode.getInstance());
  }

  /** What a path with dots leads to, or a missing node. */
  public static JsonNode at(JsonNode root, String path) {
    JsonNode found = root;
    for (String name : Splitter.on('.').omitEmptyStrings().split(path)) {
      found = child(found, name);
    }
    return found;
  }

  /** Whether the value has all that the part has; {@code null} in the part means "absent". */
  public static boolean contains(JsonNode value, JsonNode part) {
    if (part.isObject()) {
      return part.propertyStream()
          .allMatch(entry -> contains(child(value, entry.getKey()), entry.getValue()));
    }
    if (part.isArray()) {
      return part.valueStream()
          .allMatch(wanted -> value.valueStream().anyMatch(item -> contains(item, wanted)));
    }
    if (part.isNumber() && value.isNumber()) {
      return part.decimalValue().compareTo(value.decimalValue()) == 0;
    }
    return part.isNull()
        ? value.isMissingNode()
        : value.isValueNode() && value.asText().equals(part.asText());
  }

  /** Mappings are merged, {@code null} removes, and other values replace. */
  public static JsonNode merge(JsonNode base, JsonNode over) {
    return merge(base, over, (old, fresh) -> fresh);
  }

  /** The same, with a rule for two lists. */
  public static JsonNode merge(JsonNode base, JsonNode over, BinaryOperator<JsonNode> lists) {
    if (!over.isObject()) {
      return base.isArray() && over.isArray() ? lists.apply(base, over) : over;
    }
    ObjectNode result = object();
    base.forEachEntry(result::set);
    over.forEachEntry((name, value) -> result.set(name, merge(base.path(name), value, lists)));
    return result.removeNulls();
  }

  /** A mapping that has nothing but this value, at a path with dots. */
  public static JsonNode only(String path, JsonNode value) {
    String[] parts = path.split("\\.", 2);
    return object().set(parts[0], parts.length == 1 ? value : only(parts[1], value));
  }

  /** Each item converted; those that become a missing node are left out. */
  public static ArrayNode mapItems(JsonNode list, UnaryOperator<JsonNode> convert) {
    require(list.isArray(), list, "list");
    return array()
        .addAll(list.valueStream().map(convert).filter(item -> !item.isMissingNode()).toList());
  }

  /** Each value converted; those that become a missing node are left out. */
  public static ObjectNode mapValues(JsonNode map, UnaryOperator<JsonNode> convert) {
    require(map.isObject(), map, "map");
    ObjectNode result = object();
    map.forEachEntry((key, value) -> result.set(key, convert.apply(value)));
    return result.removeIf(JsonNode::isMissingNode);
  }

  static void require(boolean fits, JsonNode value, String expected) {
    if (!fits) {
      throw new IllegalArgumentException("found " + value.getNodeType() + ", expected " + expected);
    }
  }
}
