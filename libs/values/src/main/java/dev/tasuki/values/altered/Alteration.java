package dev.tasuki.values.altered;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * What Tasuki did to one field of a result. Every value that is computed from the field keeps it.
 *
 * @param field the path of the field in the result, such as {@code stdout}; or the expression that
 *     has altered a value
 * @param step the step that gave the result; absent until its run has received it
 */
public record Alteration(Kind kind, String field, Optional<String> step) {
  /** Stands for the step of a field that comes from the alert of the run. No step has this path. */
  public static final String ALERT = "$alert";

  @JsonIgnore
  public boolean isOfAlert() {
    return step.equals(Optional.of(ALERT));
  }

  /** The ways in which a result can differ from what the target gave. */
  public enum Kind {
    @JsonProperty("masked")
    MASKED,
    @JsonProperty("shortened")
    SHORTENED,
    @JsonProperty("re-encoded")
    RE_ENCODED,
    /** A list or map lacks items, but those that it has are real. */
    @JsonProperty("incomplete")
    INCOMPLETE,
    /** An expression has computed with the other items of a list that has nulls. */
    @JsonProperty("without-nulls")
    WITHOUT_NULLS,
    /** An expression has computed with the nearest double of a number. */
    @JsonProperty("rounded")
    ROUNDED
  }
}
