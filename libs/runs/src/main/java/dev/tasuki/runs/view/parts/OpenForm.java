package dev.tasuki.runs.view.parts;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An open form, or work for a person.
 *
 * @param revision how often it has been asked, from 1
 * @param who groups with {@code @}, anybody of which may answer
 * @param checklist every item of which is ticked in an answer
 * @param expires when the run goes on, is held or undoes without an answer; absent: never
 */
public record OpenForm(
    String path,
    int revision,
    @WithEnglish(value = "text", textAfter = "expires") Text promptText,
    List<String> who,
    List<AskedField> fields,
    List<String> checklist,
    Instant asked,
    Optional<Instant> expires) {
  public OpenForm {
    who = List.copyOf(who);
    fields = List.copyOf(fields);
    checklist = List.copyOf(checklist);
  }
}
