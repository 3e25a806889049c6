package dev.tasuki.starter.console.form;

import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One field of a form.
 *
 * @param type of the HTML element, or {@code area}, {@code select} or {@code radio}
 */
public record Input(
    String name,
    String label,
    String type,
    boolean required,
    String value,
    String hint,
    List<Choice> choices) {
  public record Choice(String value, String label) {}

  public static Input of(String type, String name, String label) {
    return new Input(name, label, type, true, "", "", List.of());
  }

  public static Input line(String name, String label) {
    return of("text", name, label);
  }

  public static Input area(String name, String label) {
    return of("area", name, label);
  }

  public static Input select(
      String name, String label, Collection<String> values, UnaryOperator<String> words) {
    return among("select", name, label, values, words);
  }

  public static Input radio(
      String name, String label, Collection<String> values, UnaryOperator<String> words) {
    return among("radio", name, label, values, words);
  }

  public Input requiredIf(boolean needed) {
    return new Input(name, label, type, needed, value, hint, choices);
  }

  public Input optional() {
    return requiredIf(false);
  }

  public Input holding(String initial) {
    return new Input(name, label, type, required, initial, hint, choices);
  }

  public Input withHint(String text) {
    return new Input(name, label, type, required, value, text, choices);
  }

  private static Input among(
      String type,
      String name,
      String label,
      Collection<String> values,
      UnaryOperator<String> words) {
    return new Input(
        name,
        label,
        type,
        true,
        "",
        "",
        values.stream().map(value -> new Choice(value, words.apply(value))).toList());
  }
}
