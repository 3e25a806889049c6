package dev.tasuki.runbook.library;

/**
 * The commit of a followed branch that runbooks come from.
 *
 * @param branch with its repository, such as {@code acme/runbooks:main}
 */
public record BranchCommit(String branch, String commit) {
  /** The form used in signed start records and messages: {@code COMMIT of BRANCH}. */
  public String text() {
    return commit + " of " + branch;
  }
}
