package dev.tasuki.e2e.aws;

/** What happens to the first request of a change. */
enum AwsInterruption {
  /** The worker dies, and its request never arrives. */
  KILLED_BEFORE,
  /** The worker dies, and its request takes effect afterwards. */
  KILLED_DURING,
  /** The worker dies between effect and answer. */
  KILLED_AFTER,
  /** The worker lives, and the connection is cut after the effect. */
  ANSWER_LOST
}
