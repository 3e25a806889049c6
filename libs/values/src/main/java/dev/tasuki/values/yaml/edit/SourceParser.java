package dev.tasuki.values.yaml.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.CharMatcher;
import dev.tasuki.values.json.ExactNumbers;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlSettings;
import dev.tasuki.values.yaml.edit.SourceNode.Child;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads YAML or JSON from the parser's events, because its nodes do not say where an alias is. */
public final class SourceParser {
  public static final int MOST_VALUES = 50_000;
  public static final int DEEPEST = 40;

  private static final Pattern BEFORE_DASH = Pattern.compile("(?:\\s++|#.*+|[&!]\\S*+)*+(?=-)");
  private static final Pattern INTEGER = Pattern.compile("-?(0|[1-9][0-9]{0,99})");
  private static final Pattern DECIMAL =
      Pattern.compile("-?[0-9]{1,100}\\.[0-9]+([eE][-+]?[0-9]{1,2})?");

  private final String text;
  private final boolean strict;
  private final int firstLine;
  private final Iterator<Event> events;
  private final Map<String, SourceNode> anchors = new HashMap<>();

  /** The index of each code point, which is what the parser counts. */
  private final int[] indexes;

  private SourceParser(String original, boolean strict) {
    this.strict = strict;
    text = parsable(original);
    firstLine = original.startsWith("\uFEFF") ? 0 : 1;
    events = new Parse(YamlSettings.forLength(text.length()).build()).parseString(text).iterator();
    indexes =
        IntStream.rangeClosed(0, text.length())
            .filter(at -> at == text.length() || !Character.isLowSurrogate(text.charAt(at)))
            .toArray();
  }

  /**
   * The text with every value at the same index, but without a byte order mark, which the parser
   * would not count, and without the tabs of JSON, which it refuses.
   */
  private static String parsable(String text) {
    String unmarked = text.replaceFirst("^\uFEFF", "\n");
    return unmarked.matches("(?s)\\s*+[\\[{].*") ? unmarked.replace('\t', ' ') : unmarked;
  }

  /** The documents that are maps or lists; absent if the text is not YAML or exceeds the limits. */
  public static Optional<List<SourceNode>> documents(String text) {
    return new SourceParser(text, true).read().filter(documents -> !documents.isEmpty());
  }

  /**
   * All documents, for callers that only look at them. Unlike {@link #documents}, it accepts the
   * braces of a template, an alias within its own anchor, and values below {@link #DEEPEST}.
   */
  public static Optional<List<SourceNode>> leniently(String text) {
    return new SourceParser(text, false).read();
  }

  private Optional<List<SourceNode>> read() {
    List<SourceNode> documents = new ArrayList<>();
    try {
      while (events.hasNext()) {
        Event event = events.next();
        if (event instanceof CollectionStartEvent || (!strict && event instanceof NodeEvent)) {
          documents.add(value(event, 0).node());
        }
      }
    } catch (YamlEngineException | StackOverflowError _) {
      // The parser's message quotes the file without masking.
      return Optional.empty();
    }
    long size = documents.stream().mapToLong(SourceNode::size).sum();
    return size > MOST_VALUES ? Optional.empty() : Optional.of(documents);
  }

  private Child value(Event event, int depth) {
    int start = index(event.getStartMark());
    if (event instanceof AliasEvent alias) {
      SourceNode node = anchors.get(alias.getAlias().getValue());
      if (node == null) {
        throw new YamlEngineException("an alias has no complete value");
      }
      return new Child("", false, node, start, start, index(event.getEndMark()));
    }
    Optional<String> anchor = ((NodeEvent) event).getAnchor().map(Anchor::getValue);
    if (!strict && anchor.isPresent()) {
      anchors.put(anchor.get(), endless(event, start));
    }
    SourceNode node =
        event instanceof ScalarEvent scalar
            ? scalar(scalar, start)
            : collection((CollectionStartEvent) event, start, depth);
    anchor.ifPresent(name -> anchors.put(name, node));
    return new Child("", false, node, start, start, node.end());
  }

  /** What an alias within its own anchor stands for. It has no data, and reaches to the end. */
  private SourceNode endless(Event anchored, int start) {
    int end = text.length();
    return new SourceNode(
        MissingNode.getInstance(), "", List.of(), line(anchored), start, end, end, false, 1);
  }

  private SourceNode scalar(ScalarEvent event, int start) {
    int reach = index(event.getEndMark());
    String value = event.getValue();
    JsonNode data =
        event.isPlain() && event.getTag().isEmpty() ? typed(value) : TextNode.valueOf(value);
    String source = CharMatcher.anyOf(" \r\n").trimTrailingFrom(text.substring(start, reach));
    int end = start + source.length();
    return new SourceNode(data, value, List.of(), line(event), start, end, reach, false, 1);
  }

  private static JsonNode typed(String plain) {
    if (INTEGER.matcher(plain).matches()) {
      BigInteger whole = new BigInteger(plain);
      return ExactNumbers.whole(whole) instanceof Long small
          ? LongNode.valueOf(small)
          : BigIntegerNode.valueOf(whole);
    }
    if (DECIMAL.matcher(plain).matches()) {
      return Json.mapper().getNodeFactory().numberNode(new BigDecimal(plain));
    }
    return switch (plain) {
      case "true", "True", "TRUE" -> BooleanNode.TRUE;
      case "false", "False", "FALSE" -> BooleanNode.FALSE;
      case "", "~", "null", "Null", "NULL" -> NullNode.getInstance();
      default -> TextNode.valueOf(plain);
    };
  }

  private SourceNode collection(CollectionStartEvent opening, int start, int depth) {
    boolean isMap = opening instanceof MappingStartEvent;
    ObjectNode map = JsonNodeFactory.instance.objectNode();
    ArrayNode list = JsonNodeFactory.instance.arrayNode();
    List<Child> children = new ArrayList<>();
    long size = 1;
    int end = start;
    Event event = events.next();
    for (; !(event instanceof CollectionEndEvent); event = events.next()) {
      boolean irregular = depth >= DEEPEST || (isMap && !(event instanceof ScalarEvent));
      if (size > MOST_VALUES || (strict && irregular)) {
        throw new YamlEngineException("too many values, or the braces of a template");
      }
      Child first = value(event, depth + 1);
      Child value = isMap ? value(events.next(), depth + 1) : first;
      String key = isMap ? first.node().scalar() : "";
      int begins = isMap || opening.isFlow() ? first.start() : dashAfter(end);
      boolean complexKey = isMap && !first.node().data().isValueNode();
      children.add(new Child(key, complexKey, value.node(), begins, value.start(), value.end()));
      if (isMap) {
        map.set(key, value.node().data());
      } else {
        list.add(value.node().data());
      }
      size += value.node().size();
      end = value.end();
    }
    int reach = index(event.getEndMark());
    end = opening.isFlow() ? reach : end;
    return new SourceNode(
        isMap ? map : list, "", children, line(opening), start, end, reach, opening.isFlow(), size);
  }

  private int dashAfter(int at) {
    Matcher skipped = BEFORE_DASH.matcher(text).region(at, text.length());
    if (!skipped.lookingAt()) {
      throw new YamlEngineException("an item has no dash");
    }
    return skipped.end();
  }

  private int line(Event event) {
    return event.getStartMark().orElseThrow().getLine() + firstLine;
  }

  private int index(Optional<Mark> mark) {
    return indexes[mark.orElseThrow().getIndex()];
  }
}
