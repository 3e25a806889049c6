package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.outbound.SystemAnswer;

/**
 * A pull request, or a merge request of GitLab.
 *
 * @param head its last commit, as the server's API knows it
 * @param mergeCommit with which the base has it; empty unless it is merged
 * @param answer all that the server says of it
 */
record PullRequest(
    long number, String url, State state, String head, String mergeCommit, SystemAnswer answer) {
  enum State {
    OPEN,
    MERGED,
    CLOSED
  }

  /** As GitHub and Gitea describe one. */
  static PullRequest likeGithub(SystemAnswer answer) {
    boolean merged = answer.isTrue("/merged");
    State state =
        merged ? State.MERGED : answer.text("/state").equals("open") ? State.OPEN : State.CLOSED;
    return new PullRequest(
        answer.number("/number"),
        answer.line("/html_url", 500),
        state,
        hash(answer, "/head/sha"),
        merged ? hash(answer, "/merge_commit_sha") : "",
        answer);
  }

  /** Empty if there is none. */
  static String hash(SystemAnswer answer, String pointer) {
    return answer.has(pointer) && !answer.text(pointer).isEmpty() ? answer.id(pointer) : "";
  }
}
