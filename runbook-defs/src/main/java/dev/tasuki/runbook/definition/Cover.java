package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.json.LeavesOutEmpty;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What covers a step and everything inside it.
 *
 * @param guards read afresh before every change of {@code disruptive} or higher inside
 * @param locks names, taken before the first change inside and freed at the end
 * @param everywhere the same, whatever the target is
 * @param target another configured cluster or account than the run's; inherited
 * @param lastly the language's {@code finally}: runs when the step is left, however it is left
 */
@LeavesOutEmpty
public record Cover(
    Optional<Gate> gate,
    List<GuardUse> guards,
    List<Template> locks,
    Optional<Template> target,
    @JsonProperty("finally") List<Step> lastly,
    List<Template> everywhere) {
  public static final Cover NONE =
      new Cover(Optional.empty(), List.of(), List.of(), Optional.empty(), List.of());

  public Cover {
    guards = List.copyOf(guards);
    locks = List.copyOf(locks);
    lastly = List.copyOf(lastly);
    everywhere = List.copyOf(everywhere);
  }

  /** Whose locks are all of its target. */
  public Cover(
      Optional<Gate> gate,
      List<GuardUse> guards,
      List<Template> locks,
      Optional<Template> target,
      List<Step> lastly) {
    this(gate, guards, locks, target, lastly, List.of());
  }

  /** Names of all locks, of its target and of everywhere. */
  public List<Template> allLocks() {
    return Stream.concat(locks.stream(), everywhere.stream()).toList();
  }

  /** The same with another gate. */
  public Cover with(Gate other) {
    return new Cover(Optional.of(other), guards, locks, target, lastly, everywhere);
  }

  public static Cover of(Optional<Gate> gate) {
    return new Cover(gate, List.of(), List.of(), Optional.empty(), List.of());
  }
}
