package dev.tasuki.starter.pause;

import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.record.Target;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.message.Text;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Authorizes stopping and resuming changes. The member needs some execute permission in every
 * affected environment. Environments where no member has one are ignored; otherwise nobody would
 * qualify.
 */
final class StopRights {
  private static final String PRODUCTION = Target.none().environment();

  private final Supplier<People> people;
  private final List<Target> all;
  private final Allowances allowances;
  private final InstantSource clock;

  StopRights(
      Supplier<People> people, List<Target> all, Allowances allowances, InstantSource clock) {
    this.people = people;
    this.all = all;
    this.allowances = allowances;
    this.clock = clock;
  }

  /** The kill switch only stops, so the right in production is enough to pull it. */
  void checkPauseOfEverything(Person person) {
    if (!everywhere().contains(PRODUCTION) || !executes(person, Optional.of(PRODUCTION))) {
      check(person, List.of(), List.of());
    }
  }

  /** A freeze that names approvers is theirs and its declarer's, while one of them is left. */
  void checkLift(Person person, FreezeRecord freeze) {
    if (freeze.approvers().isEmpty()) {
      check(person, freeze.targets(), freeze.environments());
      return;
    }
    if (person.name().equals(freeze.person().name()) || Quorum.inAny(person, freeze.approvers())) {
      return;
    }
    if (members().anyMatch(member -> Quorum.inAny(member, freeze.approvers()))) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          Text.of(
              "freeze.lifters",
              String.join(", ", freeze.approvers()),
              freeze.person().name(),
              freeze.name()));
    }
    check(person, freeze.targets(), freeze.environments());
  }

  /**
   * Checks an order about these places; with both lists empty it is about everywhere.
   *
   * @throws RunbookException {@code NOT_ALLOWED}
   */
  void check(Person person, List<String> targets, List<String> environments) {
    SortedSet<String> covered = new TreeSet<>(environments);
    targets.forEach(name -> covered.addAll(environmentsOf(name)));
    List<String> lacking =
        (covered.isEmpty() ? everywhere() : covered)
            .stream()
                .filter(name -> !executes(person, Optional.of(name)))
                .filter(
                    name ->
                        !executes(person, Optional.empty())
                            || members().anyMatch(member -> executes(member, Optional.of(name))))
                .toList();
    if (!lacking.isEmpty()) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          Text.of("rights.lacking", String.join(", ", lacking), person.name()));
    }
  }

  /** An account includes its clusters. A target that has left tasuki.yml counts as production. */
  private List<String> environmentsOf(String name) {
    List<String> found =
        all.stream()
            .filter(target -> target.name().equals(name) || target.account().equals(name))
            .map(Target::environment)
            .toList();
    return found.isEmpty() ? List.of(PRODUCTION) : found;
  }

  private SortedSet<String> everywhere() {
    return new TreeSet<>(
        all.isEmpty() ? List.of(PRODUCTION) : all.stream().map(Target::environment).toList());
  }

  private Stream<Person> members() {
    People now = people.get();
    return now.members().keySet().stream()
        .map(name -> new Person(name, now.groupsOf(name, clock.instant())));
  }

  private boolean executes(Person person, Optional<String> environment) {
    return allowances.mayAnything(person, Verb.EXECUTE, environment);
  }
}
