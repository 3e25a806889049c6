package dev.tasuki.cli.importer.rundeck;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Reads a job file in YAML or JSON as maps, lists and texts. Unlike a runbook, it may have anchors,
 * merge keys and tags, because Rundeck writes and accepts them.
 */
final class JobTree {
  static final int DEEPEST = 40;

  /** An alias counts each time that it is used. */
  private long size;

  private JobTree() {}

  /** The items of all documents, where a document that is no list is one item. */
  static List<Object> items(String text) {
    String yaml = text.matches("(?s)\\s*(\\[\\s*)?\\{\\s*\".*") ? asYaml(text) : text;
    LoadSettings settings =
        YamlSettings.forLength(yaml.length())
            .setMaxAliasesForCollections(Integer.MAX_VALUE)
            .build();
    JobTree tree = new JobTree();
    List<Object> items = new ArrayList<>();
    try {
      requireShallow(new Parse(settings).parseString(yaml));
      for (Node document : new Compose(settings).composeAllFromString(yaml)) {
        Object value = tree.plain(document, 0);
        items.addAll(value instanceof List<?> list ? list : List.of(value));
      }
    } catch (MarkedYamlEngineException e) {
      throw syntax(e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1), e.getProblem());
    } catch (YamlEngineException e) {
      throw syntax(1, String.valueOf(e.getMessage()));
    }
    items.removeIf(""::equals);
    return items;
  }

  /** JSON may have tabs and escapes that YAML has not. */
  private static String asYaml(String json) {
    try {
      return new ObjectMapper()
          .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .readTree(json)
          .toString();
    } catch (JsonProcessingException e) {
      throw syntax(
          e.getLocation() == null ? 1 : e.getLocation().getLineNr(), e.getOriginalMessage());
    }
  }

  /** The composer calls itself for each level. */
  private static void requireShallow(Iterable<Event> events) {
    int depth = 0;
    for (Event event : events) {
      if (event instanceof CollectionEndEvent) {
        depth--;
      } else if (event instanceof CollectionStartEvent && ++depth > DEEPEST) {
        throw new NotUnderstoodException("draft.file.large");
      }
    }
  }

  static NotUnderstoodException syntax(int line, String problem) {
    return new NotUnderstoodException("draft.file.syntax", String.valueOf(line), problem);
  }

  private Object plain(Node node, int depth) {
    size += 1 + (node instanceof ScalarNode scalar ? scalar.getValue().length() : 0);
    if (depth > DEEPEST || size > 4L * SourceText.MAXIMUM_BYTES) {
      throw new NotUnderstoodException("draft.file.large");
    }
    return switch (node) {
      case SequenceNode list ->
          list.getValue().stream().map(item -> plain(item, depth + 1)).toList();
      case MappingNode mapping -> mapping(mapping, depth);
      case ScalarNode scalar -> scalar(scalar);
      default -> "";
    };
  }

  private Map<String, Object> mapping(MappingNode mapping, int depth) {
    Map<String, Object> map = new LinkedHashMap<>();
    List<Object> merged = new ArrayList<>();
    for (NodeTuple entry : mapping.getValue()) {
      String key = plain(entry.getKeyNode(), depth + 1).toString();
      Object value = plain(entry.getValueNode(), depth + 1);
      if (key.equals("<<")) {
        merged.addAll(value instanceof List<?> list ? list : List.of(value));
        continue;
      }
      // The last value counts, as in Rundeck. Nothing reads the earlier one, so it is listed.
      Object earlier = map.put(key, value);
      if (earlier != null && !earlier.equals(value)) {
        map.put(key + " (1)", earlier);
      }
    }
    for (Object one : merged) {
      (one instanceof Map<?, ?> more ? more : Map.of("<<", one))
          .forEach((key, value) -> map.putIfAbsent(key.toString(), value));
    }
    return map;
  }

  /** Rundeck exports a text with control characters in Base64. */
  private static String scalar(ScalarNode scalar) {
    String text = scalar.getValue();
    if (scalar.getTag().equals(Tag.BINARY)) {
      try {
        return clean(new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8));
      } catch (IllegalArgumentException e) {
        int line = scalar.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
        throw syntax(line, String.valueOf(e.getMessage()));
      }
    }
    return scalar.isPlain() && text.matches("~|null|Null|NULL") ? "" : clean(text);
  }

  /** Escapes can produce carriage returns, and the characters that delimit an expression. */
  static String clean(String text) {
    return text.replace("\r\n", "\n")
        .replace(DraftText.OPEN, '\uFFFD')
        .replace(DraftText.CLOSE, '\uFFFD');
  }
}
