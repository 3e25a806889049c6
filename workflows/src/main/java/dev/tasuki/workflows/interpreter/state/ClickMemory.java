package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The reply to each click, so that a resent click counts once. */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class ClickMemory {
  private final SortedMap<String, String> clicks = new TreeMap<>();

  /** The English stays in {@link #clicks}, because a replay depends on the length of this state. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  private final SortedMap<String, Text> clickTexts = new TreeMap<>();

  public Optional<Text> replyTo(String click) {
    return Optional.ofNullable(clicks.get(click))
        .map(english -> clickTexts.getOrDefault(click, Text.EMPTY).withEnglish(english));
  }

  public void count(String click, Text reply) {
    clicks.put(click, reply.english());
    clickTexts.put(click, reply);
  }
}
