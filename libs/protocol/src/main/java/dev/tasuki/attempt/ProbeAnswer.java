package dev.tasuki.attempt;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;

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
  record DidNotHappen(String because, @Beside Text becauseText) implements ProbeAnswer {
    public DidNotHappen {
      becauseText = Text.beside(because, becauseText);
    }

    public DidNotHappen(Text because) {
      this(because.english(), because);
    }

    /** For a team's own actions. */
    public DidNotHappen(String because) {
      this(because, Text.EMPTY);
    }
  }

  record CannotTell(String because, @Beside Text becauseText) implements ProbeAnswer {
    public CannotTell {
      becauseText = Text.beside(because, becauseText);
    }

    public CannotTell(Text because) {
      this(because.english(), because);
    }

    /** For a team's own actions. */
    public CannotTell(String because) {
      this(because, Text.EMPTY);
    }
  }
}
