package dev.tasuki.activity;

import dev.tasuki.attempt.Look;
import dev.tasuki.attempt.ProbeAnswer;
import dev.tasuki.catalogue.ActionContract;

/**
 * The released name of {@link ActionHandler}, which documents these methods. It stays so that own
 * actions compile and run unchanged.
 */
public sealed interface Hand<I extends Record, O> permits ActionHandler {
  ActionContract<I, O> contract();

  Outcome<O> act(I input, Attempt attempt);

  Look look(I input, Attempt attempt);

  ProbeAnswer probe(I input, Attempt lost);

  /**
   * The result of an action.
   *
   * @param changed false if everything was as requested already
   */
  record Outcome<O>(O output, boolean changed) {}
}
