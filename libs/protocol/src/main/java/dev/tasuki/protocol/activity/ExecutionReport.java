package dev.tasuki.protocol.activity;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Optional;

/** What a worker found when it attached to an {@link Execution}. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "execution")
@JsonSubTypes({
  @JsonSubTypes.Type(value = ExecutionReport.Running.class, name = "running"),
  @JsonSubTypes.Type(value = ExecutionReport.Succeeded.class, name = "succeeded"),
  @JsonSubTypes.Type(value = ExecutionReport.Failed.class, name = "failed"),
  @JsonSubTypes.Type(value = ExecutionReport.Stopped.class, name = "stopped"),
  @JsonSubTypes.Type(value = ExecutionReport.NeverBegan.class, name = "never-began"),
  @JsonSubTypes.Type(value = ExecutionReport.Lost.class, name = "lost")
})
public sealed interface ExecutionReport {
  /**
   * The run attaches again after the pause.
   *
   * @param reservation replaces the recorded one, if the handler has learned more
   * @param line what users should know meanwhile
   */
  record Running(Duration pause, Optional<Execution.Reserved> reservation, Optional<Text> line)
      implements ExecutionReport {
    public Running(Duration pause) {
      this(pause, Optional.empty(), Optional.empty());
    }
  }

  /**
   * It ran to its end.
   *
   * @param note what the run should tell its readers, such as that the log is missing
   */
  record Succeeded(ActionAnswer answer, Optional<Text> note) implements ExecutionReport {
    public Succeeded(ActionAnswer answer) {
      this(answer, Optional.empty());
    }
  }

  /**
   * It ran and failed, so it may have changed things.
   *
   * @param reported its result, if it had written its outputs by then
   */
  record Failed(Text why, Optional<ActionAnswer> reported) implements ExecutionReport {
    public Failed(Text why) {
      this(why, Optional.empty());
    }
  }

  /** It was stopped midway, and nothing of it runs any more. */
  record Stopped(Text why) implements ExecutionReport {}

  /** It has not begun, and its reservation can no longer be used. */
  record NeverBegan() implements ExecutionReport {}

  /** It does not run, and its place cannot tell how far it came. */
  record Lost(Text why) implements ExecutionReport {}
}
