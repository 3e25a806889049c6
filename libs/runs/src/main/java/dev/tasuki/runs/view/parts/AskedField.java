package dev.tasuki.runs.view.parts;

import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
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
    String description,
    boolean required,
    List<Object> preset,
    List<Object> choices,
    @Beside Text descriptionText) {
  public AskedField {
    descriptionText = Text.beside(description, descriptionText);
    preset = List.copyOf(preset);
    choices = List.copyOf(choices);
  }
}
