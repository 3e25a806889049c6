package dev.tasuki.activities.trust;

/** How much of its pinned contract an activity relies on. */
public enum ContractUse {
  /** It previews, acts or probes, and relies on all of it. */
  CALL,
  /** It waits for work that has begun, and relies on the outputs. */
  FOLLOW,
  /** It stops or releases such work, which a changed contract should not prevent. */
  STOP
}
