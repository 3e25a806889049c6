package dev.tasuki.protocol.lock;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Optional;

/**
 * A lock's reply to a run's request.
 *
 * @param firstRunId identifies the recipient, since workflow ids are reused
 * @param asked the time of the request that it answers
 * @param place the queue position at the time of the request, from 1; 0 if the run need not wait
 * @param holder the holder's workflow id, which is another run's if this run waits for or shares
 *     the lock
 */
public record LockUpdate(
    String key, String firstRunId, Instant asked, Word word, int place, Optional<String> holder) {
  /** How it stands. */
  public enum Word {
    @JsonProperty("granted")
    GRANTED,
    @JsonProperty("queued")
    QUEUED,
    /** The queue is as long as it may be; the request is forgotten. */
    @JsonProperty("full")
    FULL
  }
}
