package dev.tasuki.workflows.interpreter.protocol;

/**
 * How much a run may keep and pass on, in bytes of JSON. Other numbers for real runs need a new
 * {@code RuleChange}, because a replay has to hold the same steps.
 *
 * @param state the inputs and results of all steps together, with each long text counted once
 * @param value the inputs of one step, or the outputs of the run
 */
public record SizeLimits(long state, long value) {
  public static final SizeLimits STANDARD = new SizeLimits(32L << 20, 16L << 20);
}
