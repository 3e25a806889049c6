package dev.tasuki.sandbox.git;

/** What the main branch of a project can require, beside reviews and a check. */
public enum BranchRule {
  UP_TO_DATE,
  MERGE_QUEUE,
  SIGNED_COMMITS,
  LINEAR_HISTORY,
  /** A ruleset permits no other method, whatever the settings of the repository allow. */
  ONLY_MERGE_COMMITS,
  /** Only those who may bypass the ruleset can update the branch. */
  RESTRICTED_UPDATES,
  /** The message of each new commit of main must begin with {@code OPS-}. */
  TICKET_IN_MESSAGE,
  /** The name of every new branch must begin with {@code feature/}. */
  FEATURE_BRANCHES,
  /** The author of every pushed commit must have an address of {@code example.com}. */
  COMPANY_AUTHORS,
  /** The other rules are classic branch protection, and the plan has no rulesets. */
  CLASSIC
}
