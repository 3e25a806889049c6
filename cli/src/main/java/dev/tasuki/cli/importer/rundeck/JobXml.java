package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads a job file in XML into the shape that the same jobs have in YAML. Attributes and elements
 * both become keys, and those that are not known here are kept, so that they can be listed.
 */
final class JobXml {
  private static final String TEXT = "(text)";

  /** The lists that XML writes as a repeated element. */
  private static final Set<String> REPEATED = Set.of("job", "command", "option", "entry");

  /** A value that an element has at one path in XML, and at another in YAML. */
  private record Move(String element, String from, String to) {}

  private static final List<Move> MOVES =
      List.of(
          new Move("job", "context/project", "project"),
          new Move("job", "context/options/option", "options"),
          new Move("job", "context/options/preserveOrder", "preserveOrder"),
          new Move("job", "dispatch", "nodefilters/dispatch"),
          new Move(
              "job", "nodefilters/excludeprecedence", "nodefilters/dispatch/excludePrecedence"),
          new Move("option", "enforcedvalues", "enforced"),
          new Move("retry", TEXT, "retry"),
          new Move("schedule", "month/day", "dayofmonth/day"),
          new Move("schedule", "month/month", "month"),
          new Move("schedule", "year/year", "year"),
          new Move("sequence", "command", "commands"),
          new Move("jobref", "arg/line", "args"),
          new Move("jobref", "dispatch", "nodefilters/dispatch"),
          new Move("command", "scriptargs", "args"),
          new Move("command", "scriptinterpreter/argsquoted", "interpreterArgsQuoted"),
          new Move("command", "scriptinterpreter/" + TEXT, "scriptInterpreter"),
          new Move("command", "scriptinterpreter", "scriptInterpreter"));

  private JobXml() {}

  /** The jobs. A document type is refused, so no entity is ever expanded or fetched. */
  static List<Object> items(String text) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    Object root;
    try {
      XMLStreamReader in = factory.createXMLStreamReader(new StringReader(text.strip()));
      root = element(in, "", 0);
    } catch (XMLStreamException e) {
      throw JobTree.syntax(
          e.getLocation() == null ? 1 : e.getLocation().getLineNumber(),
          String.valueOf(e.getMessage()).replaceFirst("(?s).*?Message: ", ""));
    }
    Object list =
        root instanceof Map<?, ?> top && top.get("joblist") != null ? top.get("joblist") : root;
    if (!(list instanceof Map<?, ?> jobs && jobs.get("job") instanceof List<?> found)) {
      throw new NotUnderstoodException("rundeck.file.xml");
    }
    List<Object> items = new ArrayList<>(found);
    jobs.forEach((key, value) -> {
      if (!key.equals("job")) {
        items.add(Map.of(key, value));
      }
    });
    return items;
  }

  private static Object element(XMLStreamReader in, String name, int depth)
      throws XMLStreamException {
    if (depth > JobTree.DEEPEST) {
      throw new NotUnderstoodException("draft.file.large");
    }
    Map<String, List<Object>> children = new LinkedHashMap<>();
    for (int i = 0; depth > 1 && i < in.getAttributeCount(); i++) {
      add(children, in.getAttributeLocalName(i), JobTree.clean(in.getAttributeValue(i)));
    }
    StringBuilder text = new StringBuilder();
    while (in.hasNext() && in.next() != XMLStreamConstants.END_ELEMENT) {
      if (in.getEventType() == XMLStreamConstants.DTD) {
        throw new NotUnderstoodException("rundeck.file.doctype");
      } else if (in.isStartElement()) {
        String child = in.getLocalName();
        add(children, child, element(in, child, depth + 1));
      } else if (in.isCharacters()) {
        text.append(in.getText());
      }
    }
    String own = JobTree.clean(text.toString()).strip();
    if (children.isEmpty() && !REPEATED.contains(name)) {
      return own;
    }
    Map<String, Object> map = new LinkedHashMap<>();
    children.forEach((key, all) ->
        map.put(key, all.size() > 1 || REPEATED.contains(key) ? all : all.getFirst()));
    if (!own.isEmpty()) {
      map.put(TEXT, own);
    }
    return reshaped(name.equals("errorhandler") ? "command" : name, map);
  }

  private static void add(Map<String, List<Object>> children, String key, Object value) {
    children.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
  }

  private static Map<String, Object> reshaped(String name, Map<String, Object> map) {
    MOVES.stream()
        .filter(one -> one.element().equals(name))
        .forEach(one -> move(map, one.from(), one.to()));
    if (name.equals("option") && map.get("values") instanceof String values && !values.isEmpty()) {
      String delimiter = map.getOrDefault("valuesListDelimiter", ",").toString();
      map.put("values", JobOption.split(values, delimiter));
    }
    for (String plugin : List.of("step-plugin", "node-step-plugin")) {
      if (name.equals("command") && map.containsKey(plugin)) {
        move(map, plugin + "/type", "type");
        move(map, plugin + "/configuration", "configuration");
        map.put("nodeStep", String.valueOf(plugin.startsWith("node")));
      }
    }
    if (name.equals("configuration") && map.remove("entry") instanceof List<?> entries) {
      for (Object entry : entries) {
        JobFields pair = new JobFields((Map<?, ?>) (entry instanceof Map ? entry : Map.of()));
        map.put(pair.peek("key"), pair.peek("value"));
      }
    }
    return map;
  }

  private static void move(Map<String, Object> map, String from, String to) {
    List<Object> taken = new ArrayList<>();
    take(map, List.of(from.split("/")), taken);
    taken.forEach(value -> put(map, List.of(to.split("/")), value));
  }

  /** Also removes the mappings that this leaves empty. */
  private static void take(Map<?, ?> map, List<String> path, List<Object> taken) {
    Object value = map.get(path.getFirst());
    if (path.size() == 1 && value != null) {
      taken.add(map.remove(path.getFirst()));
    } else if (value instanceof Map<?, ?> inner) {
      take(inner, path.subList(1, path.size()), taken);
      if (inner.isEmpty()) {
        map.remove(path.getFirst());
      }
    }
  }

  /** A value that is in the way is kept under another key. */
  private static void put(Map<String, Object> map, List<String> path, Object value) {
    String key = path.getFirst();
    Object earlier = map.get(key);
    if (path.size() == 1) {
      map.put(key, value);
    } else {
      Map<String, Object> inner = new LinkedHashMap<>();
      if (earlier instanceof Map<?, ?> known) {
        known.forEach((name, one) -> inner.put(name.toString(), one));
        earlier = null;
      }
      put(inner, path.subList(1, path.size()), value);
      map.put(key, inner);
    }
    if (earlier != null) {
      map.put(key + " (1)", earlier);
    }
  }
}
