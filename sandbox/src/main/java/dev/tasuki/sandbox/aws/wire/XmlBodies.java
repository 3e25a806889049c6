package dev.tasuki.sandbox.aws.wire;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.xml.XmlEscapers;
import dev.tasuki.sandbox.fake.Content;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

final class XmlBodies {
  private XmlBodies() {}

  static Element parse(Content body) {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      DocumentBuilder builder = factory.newDocumentBuilder();
      builder.setErrorHandler(new DefaultHandler());
      return builder.parse(new ByteArrayInputStream(body.bytes())).getDocumentElement();
    } catch (IOException | SAXException | ParserConfigurationException e) {
      throw new IllegalArgumentException("the body is not XML", e);
    }
  }

  static List<Element> children(Node parent, String name) {
    List<Element> found = new ArrayList<>();
    for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
      if (child instanceof Element element && element.getTagName().equals(name)) {
        found.add(element);
      }
    }
    return found;
  }

  static JsonNode read(WireShape shape, Node node) {
    return switch (shape.type()) {
      case "structure" -> {
        ObjectNode result = MemberTrees.object();
        shape
            .members()
            .forEach((name, member) -> {
              String tag = member.wireName(name);
              List<Element> found = children(node, tag);
              if (member.is("xmlAttribute")
                  && node instanceof Element element
                  && element.hasAttribute(tag)) {
                result.put(name, element.getAttribute(tag));
              } else if (!found.isEmpty()) {
                result.set(
                    name,
                    member.is("flattened")
                        ? collect(member, found)
                        : read(member, found.getFirst()));
              }
            });
        yield result.removeIf(JsonNode::isMissingNode);
      }
      case "list", "map" -> collect(shape, children(node, itemTag(shape)));
      case "string", "blob" -> TextNode.valueOf(node.getTextContent());
      default ->
          node.getTextContent().isBlank()
              ? MissingNode.getInstance()
              : WireScalars.read(shape, node.getTextContent().strip());
    };
  }

  private static JsonNode collect(WireShape shape, List<Element> items) {
    if (shape.type().equals("list")) {
      return MemberTrees.array()
          .addAll(items.stream().map(item -> read(shape.item(), item)).toList());
    }
    ObjectNode map = MemberTrees.object();
    for (Element entry : items) {
      for (Element key : children(entry, shape.key().wireName("key"))) {
        children(entry, shape.item().wireName("value"))
            .forEach(value -> map.set(key.getTextContent(), read(shape.item(), value)));
      }
    }
    return map;
  }

  static String write(String tag, WireShape shape, JsonNode value) {
    if (shape.is("flattened")) {
      return items(tag, shape, value);
    }
    String inner =
        switch (shape.type()) {
          case "structure" -> members(shape, value);
          case "list", "map" -> items(itemTag(shape), shape, value);
          default -> escape(WireScalars.write(shape, value));
        };
    return "<" + tag + attributes(shape, value) + ">" + inner + "</" + tag + ">";
  }

  static String members(WireShape shape, JsonNode value) {
    StringBuilder xml = new StringBuilder();
    shape.eachMember(
        value,
        (name, member, child) ->
            xml.append(
                member.is("xmlAttribute") ? "" : write(member.wireName(name), member, child)));
    return xml.toString();
  }

  private static String attributes(WireShape shape, JsonNode value) {
    StringBuilder xml = new StringBuilder();
    JsonNode namespace = shape.trait("xmlNamespace");
    if (namespace.has("uri")) {
      String prefix = namespace.has("prefix") ? ":" + namespace.path("prefix").asText() : "";
      xml.append(" xmlns%s=\"%s\"".formatted(prefix, namespace.path("uri").asText()));
    }
    shape.eachMember(
        value,
        (name, member, child) -> {
          if (member.is("xmlAttribute")) {
            xml.append(" %s=\"%s\"".formatted(member.wireName(name), escape(child.asText())));
          }
        });
    return xml.toString();
  }

  private static String items(String tag, WireShape shape, JsonNode value) {
    StringBuilder xml = new StringBuilder();
    WireShape item = shape.item();
    if (value.isArray()) {
      value.forEach(each -> xml.append(write(tag, item, each)));
    } else {
      value.forEachEntry((key, each) ->
          xml.append(
              element(
                  tag,
                  element(shape.key().wireName("key"), escape(key))
                      + write(item.wireName("value"), item, each))));
    }
    return xml.toString();
  }

  static String itemTag(WireShape shape) {
    return shape.type().equals("map") ? "entry" : shape.item().wireName("member");
  }

  static String element(String tag, String xml) {
    return "<" + tag + ">" + xml + "</" + tag + ">";
  }

  static String escape(String text) {
    return XmlEscapers.xmlAttributeEscaper().escape(text);
  }
}
