package dev.tasuki.protocol.activity;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/** The answer to a {@link SharedCall}, with one result for each of its calls. */
public record SharedAnswer(List<Result> results) {
  public SharedAnswer {
    results = List.copyOf(results);
  }

  /**
   * How one call has ended. With neither an answer nor a failure, it has to be sent again.
   *
   * @param answer as JSON
   * @param retryable whether Temporal would have retried the failure
   */
  public record Result(
      Optional<Object> answer,
      Optional<FailureDetails> failure,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean retryable) {
    public static final Result PUT_OFF = new Result(Optional.empty(), Optional.empty(), false);

    public static Result of(Object answer) {
      return new Result(Optional.of(answer), Optional.empty(), false);
    }
  }
}
