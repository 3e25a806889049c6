package dev.tasuki.runbook.outline;

/** Whether a step's output is visible to an expression. */
public enum StepVisibility {
  /** It has run wherever the expression is evaluated. */
  SURE,
  /** It may not have run: an optional. */
  MAYBE,
  /** The step comes after the expression. */
  LATER,
  /** It stands inside a loop, a block, an {@code undo} or a {@code finally} that hides it. */
  HIDDEN,
  /** It runs at the same time. */
  BESIDE;

  /** Whether expressions may name it. */
  public boolean visible() {
    return this == SURE || this == MAYBE;
  }
}
