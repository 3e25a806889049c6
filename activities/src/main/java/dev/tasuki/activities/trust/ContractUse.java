package dev.tasuki.activities.trust;

/** How much of its pinned contract an activity relies on. */
public enum ContractUse {
  /** The activity previews, acts or probes, and relies on the whole contract. */
  CALL,
  /** The activity waits for running work, and relies on the outputs. */
  FOLLOW,
  /** The activity stops or releases running work, which a changed contract should not prevent. */
  STOP
}
