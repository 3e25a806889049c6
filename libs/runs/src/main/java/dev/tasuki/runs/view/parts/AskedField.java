package dev.tasuki.runs.view.parts;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;

/**
 * One field of a form.
 *
 * @param type its word in the language
 * @param required has neither a default nor may it be left out
 * @param preset its default, as JSON; empty where there is none
 * @param choices the only values allowed, as JSON; empty for any
 */
public record AskedField(
    String name,
    String type,
    @WithEnglish(value = "description", textAfter = "choices") Text descriptionText,
    boolean required,
    List<Object> preset,
    List<Object> choices) {
  public AskedField {
    preset = List.copyOf(preset);
    choices = List.copyOf(choices);
  }
}
