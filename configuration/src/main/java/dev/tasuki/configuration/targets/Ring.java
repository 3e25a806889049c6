package dev.tasuki.configuration.targets;

import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.record.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Accounts and clusters in the order in which one runbook goes over them.
 *
 * @param watch whether what begins to fire on a target stops the ring
 * @param ignore beginnings of the names of alerts and alarms that do not
 * @param organization the account in which AWS Organizations is asked about the units at each start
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

  /** What shows that a target does worse. */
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
   * What approvers are asked about together.
   *
   * @param targets names of accounts and clusters; none of them is in an earlier wave. With an
   *     organization, all that a start may come to select
   * @param atMost targets at the same time, from 1
   * @param soak how long this wave is watched, and the next one waits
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
