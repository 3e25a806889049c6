package dev.tasuki.workflows.interpreter.context;

/**
 * The walker's interface for components that run steps of their own: guards, undo and {@code
 * finally}.
 */
public interface Walk {
  /** Advances the step as far as possible without an event, and returns whether it has ended. */
  boolean advance(Node node);

  /** Stops the step without starting new work, and returns whether it has stopped. */
  boolean cancel(Node node);
}
