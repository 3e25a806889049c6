package dev.tasuki.configuration;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Accounts and clusters in the order in which one runbook goes over them. */
public record Ring(String name, List<Wave> waves) {
  public Ring {
    waves = List.copyOf(waves);
  }

  /**
   * What people are asked about together.
   *
   * @param targets names of accounts and clusters; none of them is in an earlier wave
   * @param atMost targets at the same time, from 1
   * @param soak how long the next wave waits after this one
   */
  public record Wave(List<String> targets, int atMost, Optional<Duration> soak) {
    public Wave {
      targets = List.copyOf(targets);
    }
  }
}
