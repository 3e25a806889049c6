package dev.tasuki.sdk;

/** The impact of a change, from lowest to highest. From {@link #DISRUPTIVE} on, it needs a gate. */
public enum Risk {
  /** Users do not notice the change, and it can be taken back at once. */
  REVERSIBLE,
  /** The impact is bounded, and recovery takes minutes. */
  DISRUPTIVE,
  /** The impact is wide, or the change is slow to undo. */
  DANGEROUS,
  /** The change cannot be taken back. */
  IRREVERSIBLE
}
