package dev.tasuki.sandbox.aws.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.Splitter;
import dev.tasuki.sandbox.fake.Content;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.w3c.dom.Element;

/** Headers and body of a request or an answer of a REST protocol. */
final class RestMessages {
  /** The one answer whose only member is the document's root. */
  private static final String UNWRAPPED = "GetBucketLocationOutput";

  private final WireProtocol protocol;
  private final JsonBodies json;

  RestMessages(WireProtocol protocol) {
    this.protocol = protocol;
    this.json = new JsonBodies(protocol);
  }

  ObjectNode read(WireShape shape, Map<String, String> headers, Content body) {
    ObjectNode result = MemberTrees.object();
    if (!body.isEmpty()) {
      String payload = shape.trait("payload").asText();
      shape
          .member(payload)
          .ifPresentOrElse(
              member -> result.set(payload, readBody(member, body)),
              () -> readBody(shape, body).forEachEntry(result::set));
    }
    shape
        .members()
        .forEach((name, member) ->
            headers.forEach((header, text) -> {
              String wire = member.wireName(name);
              if (member.location().equals("header") && header.equalsIgnoreCase(wire)) {
                String plain =
                    member.is("jsonvalue")
                        ? new String(Base64.getDecoder().decode(text), UTF_8)
                        : text;
                result.set(
                    name,
                    fromTexts(
                        member,
                        member.type().equals("list")
                            ? Splitter.on(',').trimResults().splitToList(plain)
                            : List.of(plain)));
              } else if (member.location().equals("headers")
                  && header.regionMatches(true, 0, wire, 0, wire.length())) {
                result.withObjectProperty(name).put(header.substring(wire.length()), text);
              }
            }));
    return result;
  }

  /** Gives the body, and adds to the headers. */
  Content write(WireShape shape, JsonNode value, Map<String, String> headers) {
    ObjectNode body = MemberTrees.object();
    shape.eachMember(
        value,
        (name, member, child) -> {
          if (member.location().equals("header")) {
            String text = String.join(",", toTexts(member, child));
            headers.put(
                member.wireName(name),
                member.is("jsonvalue")
                    ? Base64.getEncoder().encodeToString(text.getBytes(UTF_8))
                    : text);
          } else if (member.location().equals("headers")) {
            child.forEachEntry(
                (key, item) -> headers.put(member.wireName("") + key, item.asText()));
          } else if (member.location().isEmpty()) {
            body.set(name, child);
          }
        });
    String payload = shape.trait("payload").asText();
    Optional<WireShape> whole = shape.member(payload);
    if (whole.isPresent()) {
      return body.has(payload) ? writeBody(whole.get(), body.path(payload)) : Content.of("");
    }
    return shape.members().values().stream().anyMatch(member -> member.location().isEmpty())
        ? writeBody(shape, body)
        : Content.of("");
  }

  private JsonNode readBody(WireShape shape, Content body) {
    return switch (shape.type()) {
      case "blob" -> TextNode.valueOf(Base64.getEncoder().encodeToString(body.bytes()));
      case "string" -> TextNode.valueOf(body.text());
      default -> {
        if (!protocol.xml()) {
          yield json.read(shape, json.parse(body));
        }
        Element root = XmlBodies.parse(body);
        yield XmlBodies.read(
            shape, shape.name().equals(UNWRAPPED) ? root.getOwnerDocument() : root);
      }
    };
  }

  private Content writeBody(WireShape shape, JsonNode value) {
    return switch (shape.type()) {
      case "blob" -> Content.of(Base64.getDecoder().decode(value.asText()));
      case "string" -> Content.of(value.asText());
      default -> {
        if (!protocol.xml()) {
          yield json.print(json.write(shape, value));
        }
        yield Content.of(
            shape.name().equals(UNWRAPPED)
                ? XmlBodies.members(shape, value)
                : XmlBodies.write(shape.wireName(shape.name()), shape, value));
      }
    };
  }

  static JsonNode fromTexts(WireShape shape, List<String> texts) {
    return shape.type().equals("list")
        ? MemberTrees.array()
            .addAll(texts.stream().map(text -> WireScalars.read(shape.item(), text)).toList())
        : WireScalars.read(shape, texts.getFirst());
  }

  static List<String> toTexts(WireShape shape, JsonNode value) {
    return value.isArray()
        ? value.valueStream().map(item -> WireScalars.write(shape.item(), item)).toList()
        : List.of(WireScalars.write(shape, value));
  }
}
