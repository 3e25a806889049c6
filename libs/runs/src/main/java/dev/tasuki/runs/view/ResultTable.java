package dev.tasuki.runs.view;

import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An output of a run that is a list, as rows and columns.
 *
 * @param columns the keys of its items; only the output's name if not all items are maps
 * @param rows JSON values; an empty text where an item lacks a key
 */
public record ResultTable(String name, List<String> columns, List<List<Object>> rows) {
  public static final String CSV_TYPE = "text/csv; charset=utf-8";

  /** Without this mark, Excel reads a file in the system's own encoding. */
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** What a spreadsheet would take for a formula, also in full width or after blanks. */
  private static final Pattern FORMULA =
      Pattern.compile("[\\t\\r\\n]|[\\p{Z}\\p{C}]*+[=+\\-@＝＋－＠]");

  /** The outputs that are lists with at least one item. */
  public static List<ResultTable> of(Map<String, Object> outputs) {
    List<ResultTable> tables = new ArrayList<>();
    outputs.forEach((name, value) -> {
      if (value instanceof List<?> items && !items.isEmpty()) {
        tables.add(of(name, items));
      }
    });
    return tables;
  }

  /** The outputs that {@link #of(Map)} leaves out. */
  public static SortedMap<String, Object> others(Map<String, Object> outputs) {
    SortedMap<String, Object> others = new TreeMap<>(outputs);
    others.values().removeIf(value -> value instanceof List<?> items && !items.isEmpty());
    return others;
  }

  /**
   * One output, which may be an empty list.
   *
   * @throws RunbookException {@code USAGE_WRONG} if there is no list of this name
   */
  public static ResultTable named(Map<String, Object> outputs, String name) {
    if (outputs.get(name) instanceof List<?> items) {
      return of(name, items);
    }
    String shown = ShortText.of(name, 60);
    String lists = of(outputs).stream().map(ResultTable::name).collect(Collectors.joining(", "));
    throw new RunbookException(
        RunbookError.USAGE_WRONG,
        lists.isEmpty() ? Text.of("table.none", shown) : Text.of("table.unknown", shown, lists));
  }

  private static ResultTable of(String name, List<?> items) {
    List<Map<?, ?>> maps =
        items.stream().filter(Map.class::isInstance).<Map<?, ?>>map(it -> (Map<?, ?>) it).toList();
    List<String> keys =
        maps.stream().flatMap(it -> it.keySet().stream()).map(Object::toString).distinct().toList();
    if (keys.isEmpty() || maps.size() < items.size()) {
      return new ResultTable(
          name, List.of(name), items.stream().map(item -> List.of(cell(item))).toList());
    }
    return new ResultTable(
        name,
        keys,
        maps.stream().map(item -> keys.stream().map(key -> cell(item.get(key))).toList()).toList());
  }

  private static Object cell(@Nullable Object value) {
    return value == null ? "" : value;
  }

  /** Text as it is, anything else as JSON. */
  public static String text(Object cell) {
    return cell instanceof String text ? text : Json.write(cell);
  }

  /** As RFC 4180 has it. A text that a spreadsheet would compute gets an apostrophe in front. */
  public String csv() {
    return Stream.<List<?>>concat(Stream.of(columns), rows.stream())
        .map(row -> row.stream().map(ResultTable::field).collect(Collectors.joining(",")))
        .collect(Collectors.joining("\r\n", BYTE_ORDER_MARK, "\r\n"));
  }

  private static String field(Object cell) {
    if (cell instanceof Number) {
      return text(cell);
    }
    // The file may be printed on a terminal.
    String text =
        Stream.of(text(cell).split("\\r\\n?|\\n", -1))
            .map(OutputLine::printable)
            .collect(Collectors.joining("\n"));
    return "\""
        + (FORMULA.matcher(text).lookingAt() ? "'" : "")
        + text.replace("\"", "\"\"")
        + "\"";
  }
}
