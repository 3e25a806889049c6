package dev.tasuki.slack.blockkit;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.tasuki.values.message.ShortText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a person types into or chooses from. */
public record InputElement(@JsonValue Map<String, Object> json) {
  /** Slack's limit of the options of one menu. */
  public static final int MOST_OPTIONS = 100;

  /** One thing to choose. */
  public record Option(Block.Text text, String value) {
    /** Slack's types say 75 and its manual 150. */
    public static final int LONGEST_VALUE = 75;

    public static Option of(String label, String value) {
      return new Option(Block.Text.plain(label, 75), value);
    }

    public static Option of(String value) {
      return of(value, value);
    }

    /** Whether Slack takes this as the value of an option. */
    public static boolean fits(String value) {
      return !value.isBlank() && value.length() <= LONGEST_VALUE;
    }
  }

  /** An element of one of Slack's types, such as {@code number_input}. */
  public static InputElement of(String type) {
    return new InputElement(Map.of("type", type, "action_id", "value"));
  }

  public static InputElement line(String initial) {
    return of("plain_text_input").holding(initial);
  }

  /** For a reason, of which a run keeps 1,000 characters. */
  public static InputElement reason(String initial) {
    return line(ShortText.of(initial, 1000)).with("multiline", true).with("max_length", 1000);
  }

  public static InputElement among(String type, List<Option> options, List<String> chosen) {
    return of(type)
        .with("options", options)
        .chosen(options.stream().filter(option -> chosen.contains(option.value())).toList());
  }

  /** A menu whose options Slack asks for, by the name of their source, while a person types. */
  public static InputElement loading(String source, boolean several, List<String> chosen) {
    return of(several ? "multi_external_select" : "external_select")
        .with("action_id", source)
        .with("min_query_length", 0)
        .chosen(chosen.stream().filter(Option::fits).map(Option::of).toList());
  }

  public InputElement holding(String initial) {
    return initial.isEmpty() ? this : with("initial_value", initial);
  }

  public InputElement with(String key, Object value) {
    Map<String, Object> more = new TreeMap<>(json);
    more.put(key, value);
    return new InputElement(more);
  }

  private InputElement chosen(List<Option> options) {
    if (options.isEmpty()) {
      return this;
    }
    return String.valueOf(json.get("type")).matches("multi_.*|checkboxes")
        ? with("initial_options", options)
        : with("initial_option", options.getFirst());
  }
}
