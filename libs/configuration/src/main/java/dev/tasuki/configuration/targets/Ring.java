package dev.tasuki.configuration.targets;

import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.runs.start.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A staged rollout: the accounts and clusters on which one runbook runs, in waves.
 *
 * @param watch whether a new alert or alarm on a target stops the ring
 * @param ignore name prefixes of the alerts and alarms that do not stop it
 * @param organization the account in which AWS Organizations is queried for the units at each start
 */
public record Ring(
    String name,
    List<Wave> waves,
    boolean watch,
    List<String> ignore,
    List<String> except,
    Optional<String> organization) {
  public Ring {
    waves = List.copyOf(waves);
    ignore = List.copyOf(ignore);
    except = List.copyOf(except);
  }

  /** The source of the alerts that show that a target has degraded. */
  public enum Signal {
    ALERTMANAGER,
    CLOUDWATCH
  }

  /** A cluster's alerts, else the alarms of the target's account; empty if nothing is watched. */
  public Optional<Signal> signal(Target target, NamedSystems systems) {
    if (!watch) {
      return Optional.empty();
    }
    if (target.kind().equals("cluster")
        && !systems.serving(target, SystemKind.ALERTMANAGER).isEmpty()) {
      return Optional.of(Signal.ALERTMANAGER);
    }
    return target.account().isEmpty() ? Optional.empty() : Optional.of(Signal.CLOUDWATCH);
  }

  /**
   * Targets that are approved together.
   *
   * @param targets names of accounts and clusters that are in no earlier wave. With an
   *     organization, all that a start could select
   * @param atMost the maximum number of targets at a time, at least 1
   * @param soak how long this wave is watched before the next one starts
   */
  public record Wave(
      List<String> targets, int atMost, Optional<Duration> soak, Selection selection) {
    public Wave {
      targets = List.copyOf(targets);
    }
  }

  /** What a wave says about its targets. With {@code fromAll}, it names only environments. */
  public record Selection(
      List<String> targets, List<String> units, List<String> environments, boolean fromAll) {}
}
