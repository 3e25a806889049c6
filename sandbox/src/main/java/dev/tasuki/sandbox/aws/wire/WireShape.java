package dev.tasuki.sandbox.aws.wire;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** A type of a model, with what the member that refers to it adds. */
public final class WireShape {
  private final JsonNode shapes;
  private final JsonNode reference;
  private final JsonNode shape;

  WireShape(JsonNode shapes, JsonNode reference) {
    this.shapes = shapes;
    this.reference = reference;
    this.shape = shapes.path(reference.path("shape").asText());
  }

  /** botocore's word, or {@code document} for any JSON. */
  public String type() {
    return is("document") ? "document" : shape.path("type").asText("structure");
  }

  /** In the model's order. */
  public SequencedMap<String, WireShape> members() {
    SequencedMap<String, WireShape> members = new LinkedHashMap<>();
    shape
        .path("members")
        .forEachEntry((name, member) -> members.put(name, new WireShape(shapes, member)));
    return members;
  }

  /** The member of this name, in whatever case. */
  public Optional<WireShape> member(String name) {
    JsonNode member = MemberTrees.child(shape.path("members"), name);
    return member.isMissingNode() ? Optional.empty() : Optional.of(new WireShape(shapes, member));
  }

  /** Of a list its items, of a map its values. */
  public WireShape item() {
    return new WireShape(shapes, shape.path(type().equals("map") ? "value" : "member"));
  }

  /** The value with the model's names and types, and without members that the model lacks. */
  public JsonNode conform(JsonNode value) {
    if (value.isNull()) {
      return value;
    }
    return switch (type()) {
      case "structure" -> {
        ObjectNode result = MemberTrees.object();
        MemberTrees.require(value.isObject(), value, name());
        SequencedMap<String, WireShape> members = members();
        value.forEachEntry((key, child) ->
            members.entrySet().stream()
                .filter(member ->
                    members.containsKey(key)
                        ? member.getKey().equals(key)
                        : member.getKey().equalsIgnoreCase(key))
                .forEach(member -> result.set(member.getKey(), member.getValue().conform(child))));
        yield result;
      }
      case "list" -> MemberTrees.mapItems(value, item()::conform);
      case "map" -> MemberTrees.mapValues(value, item()::conform);
      case "document" -> value;
      default -> {
        MemberTrees.require(value.isValueNode(), value, type());
        yield WireScalars.read(this, value.asText());
      }
    };
  }

  /** A value with all members; of a union the first, and none of a structure inside itself. */
  public JsonNode madeUp() {
    return madeUp(new HashSet<>());
  }

  private JsonNode madeUp(Set<String> around) {
    return switch (type()) {
      case "structure" -> {
        ObjectNode result = MemberTrees.object();
        if (around.add(name())) {
          members().entrySet().stream()
              .limit(is("union") ? 1 : Long.MAX_VALUE)
              .forEach(member -> result.set(member.getKey(), member.getValue().madeUp(around)));
          around.remove(name());
        }
        yield result;
      }
      case "list" -> MemberTrees.array().add(item().madeUp(around));
      case "map" -> MemberTrees.object().set(key().madeUp(around).asText(), item().madeUp(around));
      case "document" -> MemberTrees.object().put("text", "text");
      case "boolean" -> BooleanNode.TRUE;
      case "integer", "long" -> LongNode.valueOf(Math.max(1, trait("min").asLong()));
      case "float", "double" -> DoubleNode.valueOf(1.5);
      case "timestamp" -> TextNode.valueOf("2026-01-02T03:04:05Z");
      case "blob" -> TextNode.valueOf("dGV4dA==");
      // The SDK for Java reads these strings of Budgets and S3 as a number and a time.
      default ->
          TextNode.valueOf(
              switch (name()) {
                case "NumericValue" -> "1.5";
                case "Expires" -> "Fri, 02 Jan 2026 03:04:05 GMT";
                default -> trait("enum").path(0).asText("text");
              });
    };
  }

  /** Hands over each member that the value has. */
  void eachMember(JsonNode value, MemberVisitor visitor) {
    members()
        .forEach((name, member) -> {
          if (value.hasNonNull(name)) {
            visitor.visit(name, member, value.path(name));
          }
        });
  }

  @FunctionalInterface
  interface MemberVisitor {
    void visit(String name, WireShape member, JsonNode value);
  }

  WireShape key() {
    return new WireShape(shapes, shape.path("key"));
  }

  String name() {
    return reference.path("shape").asText();
  }

  String wireName(String otherwise) {
    return reference.path("locationName").asText(otherwise);
  }

  /** Where a REST protocol puts this member; empty text for the body. */
  String location() {
    return trait("location").asText();
  }

  boolean requires(String member) {
    return shape.path("required").valueStream().anyMatch(name -> name.asText().equals(member));
  }

  boolean is(String trait) {
    return trait(trait).asBoolean();
  }

  JsonNode trait(String name) {
    return reference.has(name) ? reference.path(name) : shape.path(name);
  }
}
