package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.values.message.Text;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** What an attempt to merge notes for the next attempts and previews of its step. */
record MergeNotes(Attempt attempt) {
  private static final String HEAD = "approvedHead";
  private static final String QUEUE = "queue";
  private static final String SEEN = "seen";

  /** A preview is not given the approved facts, so it learns the head from an earlier attempt. */
  Optional<String> approvedHead() {
    return attempt
        .call()
        .approvedFacts()
        .<Object>map(facts -> facts.get(MergePullRequest.HEAD))
        .or(() -> Optional.ofNullable(attempt.lastProgress().get(HEAD)))
        .map(Object::toString);
  }

  void keepApprovedHead() {
    approvedHead().ifPresent(head -> note(HEAD, head));
  }

  void enqueuing(String url, MergeQueue.Place before) {
    mayStayInQueue(url);
    attempt.sending();
    note(QUEUE, "after " + before.removal());
  }

  void seenInQueue(String url) {
    mayStayInQueue(url);
    note(QUEUE, SEEN);
    attempt.progress(
        attempt.lastProgress(), Text.of("git.waiting", url, Text.of("merge.awaits-queue")));
  }

  private void mayStayInQueue(String url) {
    attempt.progress(
        new LeftOpen(LeftOpen.Kind.WORK, url, Text.of("left-open.merge", url))
            .addTo(attempt.lastProgress()));
  }

  /** Whether a lost attempt may have put the pull request into the queue. */
  boolean mayHaveEnqueued() {
    return attempt.sentBefore() && attempt.lastProgress().containsKey(QUEUE);
  }

  /** If it did, the pull request is in the queue, was seen there, or has been removed since. */
  boolean hasEnqueued(MergeQueue.Place now) {
    return now.inside()
        || !Objects.equals(attempt.lastProgress().get(QUEUE), "after " + now.removal());
  }

  /** No merge is on its way any more, so one that is found later is somebody else's. */
  void nothingPending() {
    attempt.progress(Map.of(HEAD, approvedHead().orElse("")));
  }

  private void note(String key, String value) {
    Map<String, Object> noted = new TreeMap<>(attempt.lastProgress());
    noted.put(key, value);
    attempt.progress(noted);
  }
}
