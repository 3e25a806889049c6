package dev.tasuki.starter.console.form;

import dev.tasuki.starter.console.PageWords;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One field of a form.
 *
 * @param type of the HTML element, or {@code area}, {@code code}, {@code select}, {@code radio} or
 *     {@code ticks}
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

  /** Check boxes; its value has a line for each that is ticked. */
  public static Input ticks(String name, String label, Collection<String> values) {
    return among("ticks", name, label, values, value -> value);
  }

  /** A date and a time of day in the reader's zone, which {@link FormValues#picked} reads. */
  public static Input moment(String name, String label, Optional<Instant> at, PageWords words) {
    return of("moment", name, label + " (" + words.zone().getId() + ")")
        .holding(
            at.map(it -> LocalDateTime.ofInstant(it.truncatedTo(ChronoUnit.MILLIS), words.zone()))
                .map(LocalDateTime::toString)
                .orElse(""));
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
