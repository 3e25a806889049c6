package dev.tasuki.activities.gitops.render.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads YAML as Kubernetes does: as YAML 1.1 with anchors and merge keys, or as JSON. */
public final class KubernetesYaml {
  private static final int DEEPEST = 200;

  private static final int MOST_VALUES = 2_000_000;

  /** A long text counts as several values. */
  private static final int CHARACTERS_OF_A_VALUE = 32;

  private static final int MOST_TABS = 100;
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7f-\\x9f\\u2028\\u2029\\ufeff]");
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Iterator<Event> events;
  private final Map<String, Anchored> anchors = new HashMap<>();

  /** Each use of an anchor counts with all its values, so a small text cannot grow large. */
  private final long mostValues;

  private int values;
  private int deepest;

  private record Anchored(JsonNode value, int size, int height) {}

  private KubernetesYaml(String text) {
    var settings = YamlSettings.forLength(text.length()).setCodePointLimit(Integer.MAX_VALUE);
    events = new Parse(settings.build()).parseString(text).iterator();
    mostValues = Math.min(MOST_VALUES, 1000 + 2L * text.length());
  }

  /** The text of a file in UTF-8, or in the encoding that its byte order mark names. */
  public static String decoded(byte[] bytes) {
    try (BOMInputStream in =
        BOMInputStream.builder()
            .setByteArray(bytes)
            .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16BE, ByteOrderMark.UTF_16LE)
            .get()) {
      Charset charset = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : UTF_8;
      return new String(in.readAllBytes(), charset);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The first document, or a missing node. */
  public static JsonNode document(String text, String name) throws NotRendered {
    List<JsonNode> documents = documents(text, name);
    return documents.isEmpty() ? MissingNode.getInstance() : documents.getFirst();
  }

  /**
   * The documents that are not empty.
   *
   * @param name for the message, which never quotes the text
   */
  public static List<JsonNode> documents(String text, String name) throws NotRendered {
    String readable = text;
    for (int tabs = 0; ; tabs++) {
      try {
        return new KubernetesYaml(readable).documents();
      } catch (MarkedYamlEngineException e) {
        Optional<Mark> mark = e.getProblemMark();
        int index = mark.map(Mark::getIndex).orElse(0);
        int at =
            readable.offsetByCodePoints(
                0, Math.min(index, readable.codePointCount(0, readable.length())));
        if (tabs == MOST_TABS || !separatesWithTab(readable, at)) {
          String line = String.valueOf(mark.map(Mark::getLine).orElse(0) + 1);
          return asJson(text).orElseThrow(() -> WhyNot.of(Text.of("render.bad-line", name, line)));
        }
        readable = readable.substring(0, at) + " " + readable.substring(at + 1);
      } catch (YamlEngineException | IllegalArgumentException e) {
        return asJson(text).orElseThrow(() -> WhyNot.of(Text.of("render.bad-yaml", name)));
      }
    }
  }

  /** JSON that is also YAML, which allows fewer characters. */
  public static String written(JsonNode value) {
    return UNPRINTABLE
        .matcher(value.toString())
        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
  }

  /** Go's parser takes a tab for a space except in the indentation, and this one does not. */
  private static boolean separatesWithTab(String text, int at) {
    return text.startsWith("\t", at)
        && !text.substring(text.lastIndexOf('\n', at) + 1, at).isBlank();
  }

  private static Optional<List<JsonNode>> asJson(String text) {
    if (!text.stripLeading().startsWith("{")) {
      return Optional.empty();
    }
    try (var all = JSON.readerFor(JsonNode.class).<JsonNode>readValues(text)) {
      return Optional.of(all.readAll());
    } catch (IOException notJson) {
      return Optional.empty();
    }
  }

  private List<JsonNode> documents() {
    List<JsonNode> documents = new ArrayList<>();
    while (events.hasNext()) {
      if (events.next() instanceof DocumentStartEvent) {
        documents.add(value(events.next(), 0));
      }
    }
    documents.removeIf(JsonNode::isNull);
    return documents;
  }

  private JsonNode value(Event event, int depth) {
    if (event instanceof AliasEvent alias) {
      Anchored anchored = anchors.get(alias.getAlias().getValue());
      if (anchored == null) {
        throw new YamlEngineException("unknown anchor");
      }
      count(anchored.size(), depth + anchored.height());
      return anchored.value().deepCopy();
    }
    int valuesBefore = values;
    int deepestBefore = deepest;
    deepest = depth;
    count(
        1
            + (event instanceof ScalarEvent text
                ? text.getValue().length() / CHARACTERS_OF_A_VALUE
                : 0),
        depth);
    JsonNode value =
        switch (event) {
          case ScalarEvent scalar -> YamlScalars.of(scalar);
          case MappingStartEvent _ -> mapping(depth + 1);
          default -> sequence(depth + 1);
        };
    Anchored anchored = new Anchored(value, values - valuesBefore, deepest - depth);
    ((NodeEvent) event).getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), anchored));
    deepest = Math.max(deepest, deepestBefore);
    return value;
  }

  private void count(int more, int depth) {
    values += more;
    deepest = Math.max(deepest, depth);
    if (values > mostValues || depth > DEEPEST) {
      throw new YamlEngineException("too large");
    }
  }

  private JsonNode sequence(int depth) {
    ArrayNode items = JSON.createArrayNode();
    for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
      items.add(value(next, depth));
    }
    return items;
  }

  /** As in Go's parser, a merge key also overrides the keys that stand before it. */
  private JsonNode mapping(int depth) {
    ObjectNode fields = JSON.createObjectNode();
    for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
      JsonNode key = value(next, depth);
      JsonNode value = value(events.next(), depth);
      if (key.isContainerNode()) {
        throw new YamlEngineException("a key is no scalar");
      }
      if (next instanceof ScalarEvent scalar && scalar.isPlain() && key.asText().equals("<<")) {
        List<JsonNode> merged = value.isArray() ? value.valueStream().toList() : List.of(value);
        merged.reversed().forEach(other -> other.forEachEntry(fields::set));
      } else {
        fields.set(key.asText(), value);
      }
    }
    return fields;
  }
}
