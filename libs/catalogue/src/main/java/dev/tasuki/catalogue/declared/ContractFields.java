package dev.tasuki.catalogue.declared;

import com.google.re2j.PatternSyntaxException;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.ContractSchema.Input;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.WholeMatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the inputs and outputs of one contract file, and collects their Japanese descriptions. */
final class ContractFields {
  /** Quoted text, an escape, a character class, a repetition count, or any other character. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\\\Q.*?\\\\E|\\\\x\\{\\w+}|\\\\.|\\[\\^?]?(?:\\[:\\^?\\w+:]|\\\\.|[^]])*+]|\\{(?:\\d+,)?(\\d{1,4}),?}|.");

  private static final int LARGEST_PATTERN = 100_000;

  private final SortedMap<String, String> japanese = new TreeMap<>();
  private final boolean shipped;

  /** A type, and the fields of the record in it. */
  private record Shape(ValueType type, List<Input> fields) {}

  /** Types are told apart by their names, so only a shipped action may choose them. */
  ContractFields(boolean shipped) {
    this.shipped = shipped;
  }

  SortedMap<String, String> japanese() {
    return japanese;
  }

  String sentence(ContractNode owner, String key) {
    String english = owner.find(key).map(ContractNode::sentence).orElse("");
    owner
        .find(key + "Ja")
        .filter(_ -> !english.isEmpty())
        .ifPresent(text -> japanese.put(english, text.sentence()));
    return english;
  }

  List<Input> of(ContractNode record, String typeName) {
    Map<String, Input> fields = new LinkedHashMap<>();
    for (ContractNode node : record.list("fields")) {
      Input field = field(node, typeName);
      if (fields.put(field.name(), field) != null) {
        throw ContractNode.invalid(Text.of("declared.field-twice", record.path(), field.name()));
      }
    }
    return List.copyOf(fields.values());
  }

  private Input field(ContractNode node, String owner) {
    String name = node.get("name").matching("[A-Za-z_]\\w{0,99}");
    Shape shape = shape(node, owner + "." + name);
    Input field =
        new Input(
            name,
            shape.type(),
            sentence(node, "description"),
            sentence(node, "example"),
            node.find("min").map(bound -> bound(bound, shape.type())),
            node.find("max").map(bound -> bound(bound, shape.type())),
            node.find("pattern").map(ContractFields::pattern),
            node.find("default").map(ContractNode::exact),
            node.flag("optional"),
            false,
            node.flag("target"),
            node.flag("secret"),
            words(node),
            shape.fields());
    DeclaredValues.checkPreset(node.path() + ".default", field);
    return field;
  }

  private Shape shape(ContractNode node, String typeName) {
    ContractNode type = node.get("type");
    return switch (type.text()) {
      case "list", "map" -> {
        Shape item = shape(node.get("of"), typeName);
        yield new Shape(
            type.text().equals("list")
                ? new ValueType.Listing(item.type())
                : new ValueType.Mapping(item.type()),
            item.fields());
      }
      case "record" -> {
        List<Input> fields = of(node, typeName);
        yield new Shape(
            ContractSchema.recordOfInputs(shipped ? node.get("typeName").text() : typeName, fields),
            fields);
      }
      default -> new Shape(scalar(type), List.of());
    };
  }

  private static ValueType scalar(ContractNode type) {
    return switch (type.text()) {
      case "string" -> new ValueType.Text();
      case "int" -> new ValueType.Int();
      case "double" -> new ValueType.Real();
      case "bool" -> new ValueType.Bool();
      case "duration" -> new ValueType.Span();
      case "timestamp" -> new ValueType.Moment();
      case "any" -> new ValueType.Dyn();
      default -> throw type.wrongValue();
    };
  }

  /** The words of a list or map are those of its items. */
  private static List<String> words(ContractNode node) {
    List<String> own = node.list("oneOf").stream().map(word -> word.matching(".*")).toList();
    return own.isEmpty() ? node.find("of").map(ContractFields::words).orElse(own) : own;
  }

  private static String bound(ContractNode bound, ValueType type) {
    return type instanceof ValueType.Span
        ? bound.satisfying(_ -> DurationText.parse(bound.exact()).isPresent())
        : bound.matching("[-+]?(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][-+]?\\d{1,3})?");
  }

  private static String pattern(ContractNode node) {
    String pattern = node.matching(".*");
    // RE2/J writes repeated groups out, so a few nested ones would exhaust the memory.
    if (expandedSize(pattern) > LARGEST_PATTERN) {
      throw ContractNode.invalid(Text.of("declared.large-pattern", node.path(), LARGEST_PATTERN));
    }
    try {
      WholeMatch.fits(pattern, "");
      return pattern;
    } catch (PatternSyntaxException e) {
      throw ContractNode.invalid(
          Text.of("declared.wrong-pattern", node.path(), e.getDescription()));
    }
  }

  private static double expandedSize(String pattern) {
    Deque<Double> groupStarts = new ArrayDeque<>();
    double size = 0;
    double last = 0;
    for (Matcher token = TOKEN.matcher(pattern); token.find() && size <= LARGEST_PATTERN; ) {
      if (token.group().equals("(")) {
        groupStarts.push(size);
      } else if (token.group().equals(")") && !groupStarts.isEmpty()) {
        last = size - groupStarts.pop() + 1;
      } else if (token.group(1) != null) {
        size += last * Integer.parseInt(token.group(1));
      } else {
        last = 1;
        size++;
      }
    }
    return size;
  }
}
