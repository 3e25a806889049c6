package dev.tasuki.workflows.interpreter.context;

/** The walker, as those see it who have steps of their own to run: guards, undo, finally. */
public interface Walk {
  /** Goes on as far as is possible without a new event; whether the step is over. */
  boolean advance(Node node);

  /** Brings the step to rest without beginning anything; whether it is at rest. */
  boolean quiet(Node node);
}
