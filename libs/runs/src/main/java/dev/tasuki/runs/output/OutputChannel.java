package dev.tasuki.runs.output;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Where a script has printed something. */
public enum OutputChannel {
  @JsonProperty("stdout")
  STDOUT,
  @JsonProperty("stderr")
  STDERR
}
