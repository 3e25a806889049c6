package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.handler.Attempt;

/** The merge queue of GitHub, or the merge train of GitLab, as one pull request meets it. */
interface MergeQueue {
  /**
   * Where the pull request is.
   *
   * @param removal identifies the last time that it left the queue; empty if none is recorded
   * @param reason of that removal, as the server gives it
   */
  record Place(boolean inside, String removal, String reason) {}

  Place place();

  /** The server refuses unless this is the head. */
  void add(String head, MergePlan.Method method, Attempt attempt);

  /** It is not fenced, since an attempt that was cancelled must still take its request back. */
  void remove();
}
