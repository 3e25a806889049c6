package dev.tasuki.protocol.pause;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * The pause or freeze that kept a handler from starting or finishing a change.
 *
 * @param kind pause or freeze
 * @param revision the switchboard revision that the handler saw
 * @param midway whether the handler had already made part of the change, which a later attempt
 *     continues; only for actions that are safe to repeat
 * @param frozen the details of a freeze
 */
public record Standstill(Kind kind, int revision, boolean midway, Optional<Frozen> frozen) {
  /** A pause. */
  public Standstill(int revision, boolean midway) {
    this(Kind.PAUSE, revision, midway, Optional.empty());
  }

  /** What stops a handler. */
  public enum Kind {
    /** A run, a target or everything is paused. */
    @JsonProperty("pause")
    PAUSE,
    /** No changes are made there now. */
    @JsonProperty("freeze")
    FREEZE
  }
}
