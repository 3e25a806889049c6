package dev.tasuki.protocol.activity;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;

/** Whether a lost attempt had its effect. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "probe")
@JsonSubTypes({
  @JsonSubTypes.Type(value = ProbeAnswer.Happened.class, name = "happened"),
  @JsonSubTypes.Type(value = ProbeAnswer.DidNotHappen.class, name = "did-not-happen"),
  @JsonSubTypes.Type(value = ProbeAnswer.CannotTell.class, name = "cannot-tell")
})
public sealed interface ProbeAnswer {
  /** With what the lost attempt would have reported. */
  record Happened(ActionAnswer answer) implements ProbeAnswer {}

  /**
   * The attempt had no effect. Requires conclusive evidence, read after the request can no longer
   * take effect.
   */
  record DidNotHappen(@WithEnglish("because") Text becauseText) implements ProbeAnswer {

    /** For a team's own actions. */
    public DidNotHappen(String because) {
      this(Text.literal(because));
    }
  }

  record CannotTell(@WithEnglish("because") Text becauseText) implements ProbeAnswer {

    /** For a team's own actions. */
    public CannotTell(String because) {
      this(Text.literal(because));
    }
  }
}
