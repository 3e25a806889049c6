package dev.tasuki.sandbox.aws.wire;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import dev.tasuki.sandbox.fake.Content;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Base64;

/** Bodies in JSON and CBOR. */
final class JsonBodies {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final ObjectMapper CBOR = new ObjectMapper(new CBORFactory());

  private final WireProtocol protocol;

  JsonBodies(WireProtocol protocol) {
    this.protocol = protocol;
  }

  JsonNode parse(Content body) {
    try {
      return body.isEmpty()
          ? MemberTrees.object()
          : (protocol.binary() ? CBOR : JSON).readTree(body.bytes());
    } catch (IOException e) {
      throw new IllegalArgumentException("the body is not " + protocol, e);
    }
  }

  Content print(JsonNode tree) {
    try {
      return Content.of((protocol.binary() ? CBOR : JSON).writeValueAsBytes(tree));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  JsonNode read(WireShape shape, JsonNode wire) {
    return switch (shape.type()) {
      case "structure" -> {
        MemberTrees.require(wire.isObject(), wire, shape.name());
        ObjectNode result = MemberTrees.object();
        shape
            .members()
            .forEach((name, member) -> {
              if (wire.hasNonNull(member.wireName(name))) {
                result.set(name, read(member, wire.path(member.wireName(name))));
              }
            });
        yield result;
      }
      case "list" -> MemberTrees.mapItems(wire, item -> read(shape.item(), item));
      case "map" -> MemberTrees.mapValues(wire, item -> read(shape.item(), item));
      case "timestamp" ->
          shape.conform(
              protocol == WireProtocol.CBOR ? DoubleNode.valueOf(wire.asDouble() / 1000) : wire);
      default -> shape.conform(wire);
    };
  }

  JsonNode write(WireShape shape, JsonNode value) {
    return switch (shape.type()) {
      case "structure" -> {
        ObjectNode result = MemberTrees.object();
        shape.eachMember(
            value,
            (name, member, child) -> result.set(member.wireName(name), write(member, child)));
        yield result;
      }
      case "list" -> MemberTrees.mapItems(value, item -> write(shape.item(), item));
      case "map" -> MemberTrees.mapValues(value, item -> write(shape.item(), item));
      case "blob" -> BinaryNode.valueOf(Base64.getDecoder().decode(value.asText()));
      case "timestamp" -> time(shape, value);
      default -> value;
    };
  }

  private JsonNode time(WireShape shape, JsonNode value) {
    BigDecimal seconds = WireScalars.seconds(value);
    if (protocol.binary()) {
      return protocol == WireProtocol.CBOR
          ? LongNode.valueOf(seconds.movePointRight(3).longValue())
          : new POJONode(new TaggedTime(seconds.doubleValue()));
    }
    return shape.trait("timestampFormat").asText("unixTimestamp").equals("unixTimestamp")
        ? DecimalNode.valueOf(seconds)
        : TextNode.valueOf(WireScalars.write(shape, value));
  }

  /** CBOR marks seconds since 1970 with the tag 1. */
  private record TaggedTime(double seconds) implements JsonSerializable {
    @Override
    public void serialize(JsonGenerator out, SerializerProvider provider) throws IOException {
      ((CBORGenerator) out).writeTag(1);
      out.writeNumber(seconds);
    }

    @Override
    public void serializeWithType(
        JsonGenerator out, SerializerProvider provider, TypeSerializer types) throws IOException {
      serialize(out, provider);
    }
  }
}
