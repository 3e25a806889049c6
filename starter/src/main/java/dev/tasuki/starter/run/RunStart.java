package dev.tasuki.starter.run;

import dev.tasuki.configuration.ReadinessSettings;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.library.StartableRunbook;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A start that has been allowed.
 *
 * @param runbook becomes the variant for the target
 * @param parameters as given, not yet checked
 * @param cause what makes this start the same as another one: equal causes of one runbook and
 *     target are one run
 * @param severity for finding the run; empty if nobody said
 * @param occasion what it belongs to
 */
public record RunStart(
    StartableRunbook runbook,
    Target target,
    SortedMap<String, Object> parameters,
    Person requester,
    Mode mode,
    String reason,
    Optional<AlertOrigin> alert,
    List<String> cause,
    String severity,
    Optional<Occasion> occasion) {
  public RunStart {
    runbook = runbook.on(target);
    cause = List.copyOf(cause);
  }

  public String id() {
    return occasion.flatMap(Occasion::restrictedTo).isPresent()
        ? RunIds.restricted(runbook.definition().id(), target.name(), cause)
        : RunIds.of(runbook.definition().id(), target.name(), cause);
  }

  /** The same as a run of its own, beside the one of its cause. */
  public RunStart further(int number) {
    List<String> other = Stream.concat(cause.stream(), Stream.of("further " + number)).toList();
    return new RunStart(
        runbook, target, parameters, requester, mode, reason, alert, other, severity, occasion);
  }

  RunStart on(Optional<Occasion> other) {
    return new RunStart(
        runbook, target, parameters, requester, mode, reason, alert, cause, severity, other);
  }

  /** Whether chat hears nothing of it: the nightly runs have one message for all of them. */
  boolean quiet() {
    return requester.name().equals(ReadinessSettings.REQUESTER);
  }

  /** As {@link dev.tasuki.runs.signed.StartRecord#accountable}. */
  public Person accountable() {
    return occasion.flatMap(Occasion::fix).map(FixOrigin::openedBy).orElse(requester);
  }
}
