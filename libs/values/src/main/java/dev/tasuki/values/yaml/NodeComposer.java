package dev.tasuki.values.yaml;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Nothing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/** Builds nodes from the parser's events; refuses what the language has no use for. */
final class NodeComposer {
  private static final int DEEPEST = 50;
  private static final int MOST_NODES = 50_000;

  /** Longer text is seldom written twice. */
  private static final int LONGEST_SHARED = 32;

  private final SourceText source;
  private final String file;
  private final String content;
  private final int[] characters;
  private final Iterator<Event> events;
  private final Problems problems;
  private final SortedMap<String, YamlNode> anchored = new TreeMap<>();
  private final SortedSet<String> aliases = new TreeSet<>();
  private int nodes;

  /**
   * The last converted position in the file: {@code index} in code points, and {@code offset} in
   * {@code char}s.
   */
  private int index;

  private int offset;

  /**
   * Of one file.
   *
   * @param characters of the source, in code points
   */
  NodeComposer(SourceText source, int[] characters, Iterator<Event> events, Problems problems) {
    this.source = source;
    this.file = source.file();
    this.content = source.content();
    this.characters = characters;
    this.events = events;
    this.problems = problems;
  }

  /** Too deep or too many: reading stops, with a problem. */
  private static final class BoundsPassed extends Exception {
    private static final long serialVersionUID = 1L;
  }

  Optional<YamlNode> document() {
    Optional<YamlNode> root = Optional.empty();
    try {
      while (events.hasNext()) {
        Event event = events.next();
        if (event instanceof DocumentStartEvent start && start.getSpecVersion().isPresent()) {
          feature(place(event), Text.of("language.directive", "%YAML"));
        }
        if (event instanceof NodeEvent node) {
          if (root.isPresent()) {
            problems.add(
                Problem.error(RunbookError.YAML_FEATURE, place(event), Text.of("document.second"))
                    .withHint(Text.of("document.second.hint")));
            return root;
          }
          root = Optional.of(node(node, 1));
        }
      }
    } catch (BoundsPassed e) {
      return Optional.empty();
    }
    if (root.isEmpty() || root.get() instanceof Nothing) {
      problems.add(
          Problem.error(RunbookError.YAML_SYNTAX, Place.ofFile(file), Text.of("file.empty")));
      return Optional.empty();
    }
    return root;
  }

  private YamlNode node(NodeEvent event, int depth) throws BoundsPassed {
    Place place = place(event);
    checkBounds(place, depth);
    checkFeatures(event, place);
    return switch (event) {
      case ScalarEvent scalar -> {
        YamlNode node = scalar(scalar, place);
        scalar.getAnchor().ifPresent(anchor -> anchored.put(anchor.getValue(), node));
        yield node;
      }
      case SequenceStartEvent list -> list(place, depth);
      case MappingStartEvent map -> mapping(place, depth, map.isFlow());
      // Already reported; its value spares the author what would only follow from that.
      default ->
          event
              .getAnchor()
              .flatMap(anchor -> Optional.ofNullable(anchored.get(anchor.getValue())))
              .orElse(new Nothing(place));
    };
  }

  private void checkBounds(Place place, int depth) throws BoundsPassed {
    nodes++;
    if (depth > DEEPEST) {
      problems.add(
          Problem.error(
              RunbookError.VALUE_OUT_OF_BOUNDS, place, Text.of("file.too-deep", DEEPEST)));
      throw new BoundsPassed();
    }
    if (nodes > MOST_NODES) {
      problems.add(
          Problem.error(
              RunbookError.VALUE_OUT_OF_BOUNDS,
              place,
              Text.of("file.too-many-values", MOST_NODES)));
      throw new BoundsPassed();
    }
  }

  private void checkFeatures(NodeEvent event, Place place) {
    if (event instanceof AliasEvent) {
      String name = event.getAnchor().map(Anchor::getValue).orElse("");
      if (!aliases.add(name)) {
        return;
      }
      feature(
          place,
          Text.of("language.alias", "*" + event.getAnchor().map(Anchor::getValue).orElse("")));
      return;
    }
    event
        .getAnchor()
        .ifPresent(anchor -> feature(place, Text.of("language.anchor", "&" + anchor.getValue())));
    Optional<String> tag =
        switch (event) {
          case ScalarEvent scalar -> scalar.getTag();
          case CollectionStartEvent collection -> collection.getTag();
          default -> Optional.empty();
        };
    tag.ifPresent(name ->
        problems.add(
            Problem.error(
                    RunbookError.YAML_FEATURE,
                    place,
                    Text.of(
                        "language.unsupported",
                        Text.of("language.tag", name.replace("tag:yaml.org,2002:", "!!"))))
                .withHint(Text.of("bang.quote.hint"))));
  }

  private void feature(Place place, Text what) {
    problems.add(
        Problem.error(RunbookError.YAML_FEATURE, place, Text.of("language.unsupported", what))
            .withHint(Text.of("language.unsupported.hint")));
  }

  private YamlNode scalar(ScalarEvent event, Place place) {
    String text = shared(event.getValue());
    ScalarLayout layout = layout(event);
    Place marked = new Place(file, place.line(), place.column(), markedLength(event));
    if (event.isPlain()) {
      checkComment(event, text);
      checkLines(event);
      return PlainScalars.read(text, marked, layout, problems);
    }
    YamlNode.Style style =
        event.isLiteral() || event.isFolded() ? YamlNode.Style.BLOCK : YamlNode.Style.QUOTED;
    return new Scalar(marked, text, style, text, layout);
  }

  /** Text that goes on with a hash was probably not meant to end there. */
  private void checkComment(ScalarEvent event, String text) {
    int at = index(event.getEndMark());
    while (at < characters.length && characters[at] == ' ') {
      at++;
    }
    boolean comment =
        at + 1 < characters.length
            && characters[at] == '#'
            && Character.isLetterOrDigit(characters[at + 1])
            && text.contains(" ");
    if (comment) {
      Place end = event.getEndMark().map(mark -> YamlReader.place(file, mark)).orElseThrow();
      int column = end.column() + at - index(event.getEndMark());
      problems.add(
          Problem.warning(
                  RunbookError.YAML_SYNTAX,
                  new Place(file, end.line(), column, 1),
                  Text.of("comment.ends-text"))
              .withHint(Text.of("comment.ends-text.hint")));
    }
  }

  /**
   * Warns of a key indented with a non-ASCII space, which YAML reads as a continuation of the text
   * above.
   */
  private void checkLines(ScalarEvent event) {
    int first = event.getStartMark().map(Mark::getLine).orElse(0) + 1;
    int last = event.getEndMark().map(Mark::getLine).orElse(0) + 1;
    for (int number = first + 1; number <= last; number++) {
      String line = source.line(number).orElse("");
      Optional<LookAlikes.Sign> sign = LookAlikes.beforeKey(line);
      if (sign.isPresent()) {
        int column = line.codePointCount(0, sign.get().at()) + 1;
        problems.add(
            Problem.warning(
                    RunbookError.YAML_SYNTAX,
                    new Place(file, number, column, 1),
                    Text.of("sign.continues-text", sign.get().name()))
                .withHint(sign.get().correction()));
      }
    }
  }

  /** Keys and names of actions are the same in thousands of files that are held at once. */
  private static String shared(String text) {
    return text.length() <= LONGEST_SHARED ? text.intern() : text;
  }

  private ScalarLayout layout(Event event) {
    int from = index(event.getStartMark());
    int to = Math.clamp(index(event.getEndMark()), from, characters.length);
    return new ScalarLayout(content, offset(from), offset(to));
  }

  /**
   * Converts a code point index to a {@code char} offset, counting from the last converted
   * position.
   */
  private int offset(int wanted) {
    offset = content.offsetByCodePoints(offset, wanted - index);
    index = wanted;
    return offset;
  }

  private int index(Optional<Mark> mark) {
    return Math.clamp(mark.map(Mark::getIndex).orElse(0), 0, characters.length);
  }

  private static int markedLength(ScalarEvent event) {
    boolean oneLine =
        event.getStartMark().map(Mark::getLine).equals(event.getEndMark().map(Mark::getLine));
    int length =
        event.getEndMark().map(Mark::getIndex).orElse(0)
            - event.getStartMark().map(Mark::getIndex).orElse(0);
    return oneLine ? Math.max(1, length) : 1;
  }

  private YamlNode list(Place place, int depth) throws BoundsPassed {
    List<YamlNode> items = new ArrayList<>();
    while (events.next() instanceof NodeEvent item) {
      items.add(node(item, depth + 1));
    }
    return new Listing(place, items);
  }

  private YamlNode mapping(Place place, int depth, boolean inBraces) throws BoundsPassed {
    Map<String, Entry> entries = new LinkedHashMap<>();
    Optional<Scalar> textBefore = Optional.empty();
    while (events.next() instanceof NodeEvent keyEvent) {
      Optional<Scalar> key = key(keyEvent, depth);
      YamlNode value = node((NodeEvent) events.next(), depth + 1);
      if (key.isEmpty()) {
        continue;
      }
      String name = key.get().text();
      if (inBraces && value instanceof Nothing && !hasColon(keyEvent)) {
        keyAlone(key.get(), textBefore);
      } else {
        textBefore =
            value instanceof Scalar text && isText(text) ? Optional.of(text) : Optional.empty();
      }
      Entry first = entries.putIfAbsent(name, new Entry(key.get(), value));
      if (first != null) {
        problems.add(
            Problem.error(RunbookError.KEY_REPEATED, key.get().place(), Text.of("key.twice", name))
                .withHint(
                    Text.of(
                        "key.twice.hint",
                        first.key().place().line(),
                        first.key().place().column())));
      }
    }
    return new Mapping(place, List.copyOf(entries.values()));
  }

  private static boolean isText(Scalar scalar) {
    return scalar.style() == YamlNode.Style.PLAIN && scalar.value() instanceof String;
  }

  /**
   * Reports a key without a value: either its colon is a look-alike, or it is the cut-off rest of
   * the preceding text.
   */
  private void keyAlone(Scalar key, Optional<Scalar> textBefore) {
    LookAlikes.inStructure("{" + key.text())
        .ifPresentOrElse(
            sign ->
                problems.add(
                    Problem.warning(
                            RunbookError.YAML_SYNTAX,
                            key.place(),
                            Text.of("key.alone", key.text(), sign.name()))
                        .withHint(sign.correction())),
            () -> textBefore.ifPresent(text -> cutOff(text, key)));
  }

  private void cutOff(Scalar text, Scalar rest) {
    problems.add(
        Problem.warning(
                RunbookError.YAML_SYNTAX,
                rest.place(),
                Text.of("comma.ends-text", text.text(), rest.text()))
            .withHint(Misreadings.COMMA));
  }

  private boolean hasColon(NodeEvent key) {
    int at = index(key.getEndMark());
    while (at < characters.length && Character.isWhitespace(characters[at])) {
      at++;
    }
    return at < characters.length && characters[at] == ':';
  }

  private Optional<Scalar> key(NodeEvent event, int depth) throws BoundsPassed {
    YamlNode key = node(event, depth + 1);
    if (event instanceof ScalarEvent scalar && scalar.isPlain() && scalar.getValue().equals("<<")) {
      feature(key.place(), Text.of("language.merge", "<<"));
      return Optional.empty();
    }
    if (key instanceof Scalar scalar) {
      return Optional.of(scalar);
    }
    if (!(event instanceof AliasEvent)) {
      Problem problem =
          Problem.error(
              RunbookError.VALUE_WRONG_KIND, key.place(), Text.of("key.not-a-word", key.kind()));
      problems.add(
          key instanceof Mapping ? problem.withHint(Text.of("template.quote.hint")) : problem);
    }
    return Optional.empty();
  }

  private Place place(Event event) {
    return event
        .getStartMark()
        .map(mark -> YamlReader.place(file, mark))
        .orElse(Place.ofFile(file));
  }
}
