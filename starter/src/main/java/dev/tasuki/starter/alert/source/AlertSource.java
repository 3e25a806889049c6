package dev.tasuki.starter.alert.source;

import dev.tasuki.starter.alert.sender.AlertDelivery;
import java.time.Duration;
import java.util.Optional;

/**
 * Parses the alerts of one kind of sender. Tokens and HMACs are checked centrally, as configured in
 * tasuki.yml.
 */
public interface AlertSource {
  /**
   * Reads a post, and calls nobody.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code USAGE_WRONG} if nothing in it can be
   *     read
   */
  AlertBatch read(AlertDelivery post);

  /**
   * Checks what only this source signs, before {@link #read}.
   *
   * @return what is equal for a replay of this post, if the source signs such a thing
   * @throws dev.tasuki.values.error.RunbookException {@code UNAUTHENTICATED}
   */
  default Optional<String> authenticate(AlertDelivery post) {
    return Optional.empty();
  }

  /** Does what the source's protocol asks for beside the answer. */
  default void acknowledge(AlertDelivery post) {}

  /** The sender is answered within this time. The least patient ones wait five seconds. */
  default Duration answerWithin() {
    return Duration.ofSeconds(4);
  }

  /** Whether a post may be larger than 1 MiB. */
  default boolean takesLargePosts() {
    return false;
  }
}
