package dev.tasuki.simulator;

/** What must hold in every story. {@link Exemptions} has all the exceptions. */
enum Invariant {
  /** No effect happens twice, unless a person asked to repeat that very change. */
  ONCE,
  /** No change begins after the run has learned that an earlier outcome is unknown. */
  KNOWS_FIRST,
  /** Every effect that needs an approval was shown in one, with those inputs and that place. */
  APPROVED,
  /** An undo reaches the place and the values of the change that it undoes, or the run asks. */
  UNDO_REACHES,
  /** The list of changes agrees with the targets. */
  LIST_IS_TRUE,
  /** Locks, {@code at-most}, pauses and freezes hold. */
  LIMITS_HOLD,
  /** A timed change stays for its approved time, blocks no lock meanwhile, and is then undone. */
  TIME_IS_KEPT,
  /** Once the faults stop, the run ends or asks somebody in time. It can always be aborted. */
  ENDS_OR_ASKS;

  /** A broken invariant. Two violations of the same kind have the same invariant and sentence. */
  static final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    final String kind;

    Violation(Invariant invariant, String sentence, Object about) {
      super(invariant + ": " + sentence + ": " + about);
      kind = invariant + ": " + sentence;
    }
  }

  void require(boolean holds, String sentence, Object about) {
    if (!holds) {
      throw new Violation(this, sentence, about);
    }
  }
}
