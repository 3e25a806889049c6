package dev.tasuki.runs.view;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * Why responders need not see a step. A step that an approval request has covered has no reason.
 */
public enum Omission {
  /** The run has not taken the step, and by what it knows now it never will. */
  @JsonProperty("not-taken")
  NOT_TAKEN,
  /** The step is optional, and needs a system that the installation does not have. */
  @JsonProperty("not-configured")
  NOT_CONFIGURED;

  /**
   * The system whose absence a failure reports. A system that is configured wrongly has the same
   * error code, but another sentence.
   */
  public static Optional<String> absentSystem(Text failure) {
    return failure
        .argumentOf("system.none", 0)
        .or(() -> failure.argumentOf("handler.unconfigured", 0))
        .map(Text::english)
        .or(() -> failure.argumentOf("account.none", 0).map(_ -> "AWS"));
  }
}
