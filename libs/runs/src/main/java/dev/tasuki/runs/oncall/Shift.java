package dev.tasuki.runs.oncall;

import java.time.Instant;

/** Somebody is on call from one moment until, and not including, another. */
public record Shift(String who, Instant from, Instant until) {
  public boolean covers(Instant moment) {
    return !moment.isBefore(from) && moment.isBefore(until);
  }
}
