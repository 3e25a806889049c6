package dev.tasuki.runbook.definition;

import java.util.List;
import java.util.Optional;

/**
 * One declared parameter.
 *
 * @param of the item type; only of a list
 * @param optional may be absent and has no default
 * @param defaultValue a JSON value of the parameter's type
 * @param choices the only values allowed; empty for any
 * @param pattern RE2, over the whole value
 * @param min bound of the value (numbers; durations as ISO-8601 text) or of the length (text,
 *     lists)
 * @param max as {@code min}
 * @param formerly an earlier name, under which it may still be given
 */
public record Parameter(
    String name,
    ParameterType type,
    Optional<ParameterType> of,
    Optional<String> description,
    boolean optional,
    Optional<Object> defaultValue,
    List<Object> choices,
    Optional<String> pattern,
    Optional<Object> min,
    Optional<Object> max,
    Optional<String> formerly) {
  public Parameter {
    choices = List.copyOf(choices);
  }

  /** Its name, then its former name. */
  public List<String> names() {
    return formerly.map(former -> List.of(name, former)).orElse(List.of(name));
  }

  /** Whether a start must give it. */
  public boolean required() {
    return !optional && defaultValue.isEmpty();
  }

  /** Whether forms ask for an upload. An attachment with such a constraint holds an id. */
  public boolean asksForFile() {
    return type == ParameterType.FILE
        || (type == ParameterType.ATTACHMENT
            && choices.isEmpty()
            && pattern.isEmpty()
            && max.isEmpty()
            && defaultValue.isEmpty());
  }

  /** The same without a default, and not required. */
  public Parameter asOptional() {
    return new Parameter(
        name, type, of, description, true, Optional.empty(), choices, pattern, min, max, formerly);
  }

  public Parameter withDescription(Optional<String> text) {
    return new Parameter(
        name, type, of, text, optional, defaultValue, choices, pattern, min, max, formerly);
  }

  public Parameter withValues(Optional<Object> preset, List<Object> allowed) {
    return new Parameter(
        name, type, of, description, optional, preset, allowed, pattern, min, max, formerly);
  }
}
