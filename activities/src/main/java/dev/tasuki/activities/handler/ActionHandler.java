package dev.tasuki.activities.handler;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * Does one action.
 *
 * <p>A handler is stateless and thread-safe. It throws the exceptions of its system's client, or a
 * {@link dev.tasuki.values.error.RunbookException}; the {@code FailureMapper} alone makes failures
 * of them.
 *
 * @param <I> the contract's input record
 * @param <O> the contract's output
 */
public sealed interface ActionHandler<I extends Record, O>
    permits ReadingHandler, PreparingHandler, DetachedHandler {
  /** The contract of the catalogue that has the input and the output of this handler. */
  @SuppressWarnings("unchecked") // It is found by these two types.
  default ActionContract<I, O> contract() {
    return (ActionContract<I, O>) HandlerContracts.of(getClass());
  }

  /** The digest of a plug-in's settings, if it has any. An approval is bound to it. */
  default Optional<String> settingsDigest() {
    return Optional.empty();
  }

  /**
   * Acts. One that changes something calls {@link Attempt#fence} directly before each change
   * request.
   */
  Outcome<O> act(I input, Attempt attempt);

  /**
   * Previews the action without changing anything. The facts are those named by {@link
   * ActionContract#approvalFacts}.
   */
  Look look(I input, Attempt attempt);

  /**
   * Finds out whether a lost attempt had its effect; only called for {@code repeat: probe}, after
   * settling.
   */
  default ProbeAnswer probe(I input, Attempt lost) {
    return new ProbeAnswer.CannotTell(Text.of("probe.none", contract().name()));
  }

  /**
   * The result of an action.
   *
   * @param changed false if everything was as requested already
   */
  record Outcome<O>(O output, boolean changed) {}
}
