package dev.tasuki.sandbox.aws.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Splitter;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Parameters of the query and EC2 protocols, such as {@code Filter.1.Name=x}. */
final class FormBodies {
  private final boolean ec2;

  FormBodies(WireProtocol protocol) {
    this.ec2 = protocol == WireProtocol.EC2;
  }

  /** The values of each name in a form or a query string. */
  static NavigableMap<String, List<String>> parse(String text) {
    NavigableMap<String, List<String>> form = new TreeMap<>();
    for (String pair : Splitter.on('&').omitEmptyStrings().split(text)) {
      String[] parts = pair.split("=", 2);
      form.computeIfAbsent(URLDecoder.decode(parts[0], UTF_8), name -> new ArrayList<>())
          .add(parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8));
    }
    return form;
  }

  static String first(Map<String, List<String>> form, String name) {
    return form.getOrDefault(name, List.of("")).getFirst();
  }

  static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  JsonNode read(WireShape shape, String path, NavigableMap<String, List<String>> form) {
    return switch (shape.type()) {
      case "structure" -> {
        ObjectNode result = MemberTrees.object();
        shape
            .members()
            .forEach((name, member) -> {
              String inner = memberPath(path, name, member);
              if (has(form, inner)) {
                result.set(name, read(member, inner, form));
              }
            });
        yield result;
      }
      case "list" ->
          MemberTrees.array()
              .addAll(
                  itemPaths(shape, path)
                      .takeWhile(item -> has(form, item))
                      .map(item -> read(shape.item(), item, form))
                      .toList());
      case "map" -> {
        ObjectNode result = MemberTrees.object();
        itemPaths(shape, path)
            .takeWhile(entry -> has(form, entry))
            .forEach(entry ->
                result.set(
                    first(form, entry + "." + shape.key().wireName("key")),
                    read(shape.item(), entry + "." + shape.item().wireName("value"), form)));
        yield result;
      }
      default -> WireScalars.read(shape, first(form, path));
    };
  }

  void write(WireShape shape, String path, JsonNode value, StringJoiner form) {
    switch (shape.type()) {
      case "structure" ->
          shape.eachMember(
              value,
              (name, member, child) -> write(member, memberPath(path, name, member), child, form));
      case "list" -> {
        Iterator<String> paths = itemPaths(shape, path).iterator();
        value.forEach(item -> write(shape.item(), paths.next(), item, form));
        if (value.isEmpty() && !ec2) {
          form.add(path + "=");
        }
      }
      case "map" -> {
        Iterator<String> paths = itemPaths(shape, path).iterator();
        value.forEachEntry((key, item) -> {
          String entry = paths.next() + ".";
          form.add(entry + shape.key().wireName("key") + "=" + encode(key));
          write(shape.item(), entry + shape.item().wireName("value"), item, form);
        });
      }
      default -> form.add(path + "=" + encode(WireScalars.write(shape, value)));
    }
  }

  private static boolean has(NavigableMap<String, List<String>> form, String path) {
    String next = form.ceilingKey(path + ".");
    return form.containsKey(path) || (next != null && next.startsWith(path + "."));
  }

  private Stream<String> itemPaths(WireShape shape, String path) {
    String prefix = ec2 || shape.is("flattened") ? path : path + "." + XmlBodies.itemTag(shape);
    return Stream.iterate(1, number -> number + 1).map(number -> prefix + "." + number);
  }

  private String memberPath(String path, String name, WireShape member) {
    String wire = member.wireName(name);
    if (ec2) {
      wire =
          member
              .trait("queryName")
              .asText(Character.toUpperCase(wire.charAt(0)) + wire.substring(1));
    }
    return path.isEmpty() ? wire : path + "." + wire;
  }
}
