package dev.tasuki.workflows.interpreter.context;

/**
 * The walker's interface for components that run steps of their own: guards, undo and {@code
 * finally}.
 */
public interface Walk {
  /** Goes on as far as is possible without a new event; whether the step is over. */
  boolean advance(Node node);

  /** Stops the step without starting new work, and returns whether it has stopped. */
  boolean cancel(Node node);
}
