package dev.tasuki.values.yaml.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Writes new values in the style of their file.
 *
 * @param json whether every text needs double quotes
 * @param step one level of indentation
 * @param compact whether values stand in brackets on one line, as is usual in tasuki.yml
 */
public record ValueWriter(boolean json, String step, boolean compact) {
  /** The style of tasuki.yml. */
  public static final ValueWriter COMPACT = new ValueWriter(false, "  ", true);

  private static final Pattern FIRST_INDENT = Pattern.compile("(?m)^[^-#\\s].*\\R([ \\t]+)[^#\\s]");

  /** A text that no version of YAML takes for anything else. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "(?!(?i:true|false|y|n|yes|no|on|off|null)\\z)(?!.*: )"
              + "(?:[\\p{L}/]|--\\w)[-\\p{L}\\w./:@+= ]*(?<![: ])"
              + "|[0-9]+(?:[KMGT]i?|ms|[smhd])|[0-9]+\\.[0-9]+\\.[0-9][-\\w./]*");

  /** The only texts that the compact style leaves without quotes. */
  private static final Pattern NAME = Pattern.compile("(?!(?i:true|false|null)$)[A-Za-z][-\\w./]*");

  /** Lines that a literal block keeps without further indicators. */
  private static final Pattern LITERAL =
      Pattern.compile("(?=\\S.*\n)[\\P{C}\n\t&&[^\\p{Zl}\\p{Zp}]]*(?<=\\S)\n?");

  static ValueWriter of(FileContent source, SourceNode document) {
    Matcher indent = FIRST_INDENT.matcher(source.text());
    return new ValueWriter(document.flow(), indent.find() ? indent.group(1) : "  ", false);
  }

  /** Whether it takes lines of its own outside of brackets. */
  boolean isBlock(JsonNode value) {
    return !compact
        && (!value.isEmpty() || (value.isTextual() && LITERAL.matcher(value.asText()).matches()));
  }

  /** On one line, and in the quotes of the model if it is a text. */
  public String inline(JsonNode value, String model) {
    if (value.isContainerNode()) {
      String all =
          entries(value).stream()
              .map(entry -> label(value, entry.getKey()) + inline(entry.getValue(), ""))
              .collect(Collectors.joining(", "));
      String padding = compact ? " " : "";
      return value.isArray() ? "[" + all + "]" : "{" + padding + all + padding + "}";
    }
    if (value.isNumber()) {
      return value.decimalValue().toPlainString();
    }
    if (compact && value.isTextual()) {
      return NAME.matcher(value.asText()).matches() ? value.asText() : value.toString();
    }
    if (!value.isTextual() || json || model.startsWith("\"")) {
      return value.toString();
    }
    if (model.startsWith("'") && value.asText().matches("\\P{C}*")) {
      return "'" + value.asText().replace("'", "''") + "'";
    }
    return PLAIN.matcher(value.asText()).matches() ? value.asText() : value.toString();
  }

  /** In brackets, with a line for each entry. */
  String spread(JsonNode value, String indent) {
    if (compact || value.isEmpty()) {
      return inline(value, "");
    }
    String inner = indent + step;
    String lines =
        entries(value).stream()
            .map(entry -> inner + label(value, entry.getKey()) + spread(entry.getValue(), inner))
            .collect(Collectors.joining(",\n", "\n", "\n" + indent));
    return value.isArray() ? "[" + lines + "]" : "{" + lines + "}";
  }

  /** What stands before a value within brackets. */
  String label(JsonNode parent, String key) {
    return parent.isArray() ? "" : inline(TextNode.valueOf(key), "") + ": ";
  }

  /** An entry or item outside of brackets, from its key or dash on. */
  String blockEntry(JsonNode parent, String key, JsonNode value, String indent, String model) {
    String indicator = parent.isArray() ? "-" : label(parent, key).stripTrailing();
    if (!compact || parent.isArray()) {
      return indicator + blockValue(parent, value, indent, model);
    }
    // A blank line precedes a new section, and each key of a new map gets a line.
    String start = (indent.isEmpty() ? "\n" : "") + indicator;
    if (!value.isObject()) {
      return start + " " + inline(value, "");
    }
    return entries(value).stream()
        .map(one -> "\n" + indent + step + label(value, one.getKey()) + inline(one.getValue(), ""))
        .collect(Collectors.joining("", start, ""));
  }

  /** What follows the colon or dash of an entry with this indentation. */
  String blockValue(JsonNode parent, JsonNode value, String indent, String model) {
    if (!isBlock(value)) {
      return " " + inline(value, model);
    }
    String inner = indent + (parent.isArray() ? "  " : step);
    if (value.isTextual()) {
      return value
          .asText()
          .lines()
          .map(line -> line.isEmpty() ? "" : inner + line)
          .collect(Collectors.joining("\n", value.asText().endsWith("\n") ? " |\n" : " |-\n", ""));
    }
    return entries(value).stream()
        .map(entry -> blockEntry(value, entry.getKey(), entry.getValue(), inner, ""))
        .collect(Collectors.joining("\n" + inner, parent.isArray() ? " " : "\n" + inner, ""));
  }

  /** A run does not keep the order of keys, so they are sorted, with the name first. */
  private static List<Map.Entry<String, JsonNode>> entries(JsonNode value) {
    if (value.isArray()) {
      return StreamSupport.stream(value.spliterator(), false)
          .map(item -> Map.entry("", item))
          .toList();
    }
    return value.properties().stream()
        .sorted(Comparator.comparing(entry -> entry.getKey().equals("name") ? "" : entry.getKey()))
        .toList();
  }
}
