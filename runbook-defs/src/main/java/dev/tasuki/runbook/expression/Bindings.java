package dev.tasuki.runbook.expression;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The variables an expression sees, by name, such as {@code params} and {@code steps}.
 *
 * <p>Values are {@code String}, {@code Long}, {@code Double}, {@code Boolean}, {@code Duration},
 * {@code Instant}, {@code Optional} (of a CEL optional), {@code List} and sorted {@code Map} of
 * these. Large numbers and lists with nulls pass through; see {@link
 * dev.tasuki.values.altered.Approximations}.
 *
 * @param opensOptionals whether an optional counts as its value where that is needed; false only in
 *     runs that began under older rules
 * @param trimsText whether conversions such as {@code int} ignore white space around a text;
 *     likewise false only under older rules
 * @param exact whether nulls and the digits of numbers are kept; see {@link OlderValues}
 */
public record Bindings(
    SortedMap<String, Object> variables, boolean opensOptionals, boolean trimsText, boolean exact) {
  public Bindings {
    variables = Collections.unmodifiableSortedMap(new TreeMap<>(variables));
  }

  public Bindings(SortedMap<String, Object> variables) {
    this(variables, true, true, true);
  }

  public static Bindings of(Map<String, Object> variables) {
    return new Bindings(new TreeMap<>(variables));
  }

  /** These and one more, which hides an older one of the same name. */
  public Bindings with(String name, Object value) {
    SortedMap<String, Object> more = new TreeMap<>(variables);
    more.put(name, value);
    return new Bindings(more, opensOptionals, trimsText, exact);
  }
}
