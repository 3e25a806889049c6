package dev.tasuki.protocol.activity;

import java.util.Optional;

/**
 * How a {@link NextRead} ended: with an answer, or with a failure that no repeat would fix.
 *
 * @param step path of the step
 */
public record NextAnswer(
    String step, Optional<ActionAnswer> answer, Optional<FailureDetails> failure) {

  public static NextAnswer of(String step, ActionAnswer answer) {
    return new NextAnswer(step, Optional.of(answer), Optional.empty());
  }

  public static NextAnswer failed(String step, FailureDetails failure) {
    return new NextAnswer(step, Optional.empty(), Optional.of(failure));
  }
}
