package dev.tasuki.starter.console.form;

import dev.tasuki.protocol.command.UserCommand;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Something that the reader may do: a button that opens a form, which posts to the page it is on.
 *
 * @param style of its buttons: {@code primary}, {@code danger} or empty
 * @param about what it does, in a sentence; may be empty
 * @param hidden what it is about, such as the revision and digest that the reader was shown
 */
public record ActionForm(
    String label,
    String style,
    String about,
    SortedMap<String, String> hidden,
    List<Input> inputs) {
  /** The form with this name, which {@link FormValues#order} gives back. */
  public static ActionForm of(String order, String label) {
    return new ActionForm(label, "", "", new TreeMap<>(Map.of("do", order)), List.of());
  }

  /** The form of a command, which {@link FormValues#command} gives back. */
  public static ActionForm of(UserCommand command, String label) {
    return of(command.words(), label);
  }

  public ActionForm primary() {
    return new ActionForm(label, "primary", about, hidden, inputs);
  }

  public ActionForm danger() {
    return new ActionForm(label, "danger", about, hidden, inputs);
  }

  public ActionForm saying(String text) {
    return new ActionForm(label, style, text, hidden, inputs);
  }

  public ActionForm carrying(String name, Object value) {
    SortedMap<String, String> more = new TreeMap<>(hidden);
    more.put(name, value.toString());
    return new ActionForm(label, style, about, more, inputs);
  }

  public ActionForm asking(Input... more) {
    return asking(List.of(more));
  }

  public ActionForm asking(List<Input> more) {
    return new ActionForm(
        label, style, about, hidden, Stream.concat(inputs.stream(), more.stream()).toList());
  }

  /** Whether these values are of this very form, which is then shown again with what was typed. */
  public boolean sent(FormValues posted) {
    return hidden.entrySet().stream()
        .allMatch(field -> field.getValue().strip().equals(posted.get(field.getKey())));
  }

  public String valueOf(Input input, FormValues posted) {
    if (!sent(posted)) {
      return input.value();
    }
    return input.type().equals("ticks")
        ? String.join("\n", posted.ticked(input.name()))
        : posted.exact(input.name()).orElse("");
  }
}
