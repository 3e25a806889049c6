package dev.tasuki.starter.pause;

import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Authorizes stopping and resuming changes. The member needs some execute permission on every
 * affected target. Targets where no member has one are ignored; otherwise nobody would qualify.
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
    if (everywhere().stream()
        .noneMatch(place -> place.environment().equals(PRODUCTION) && executes(person, place))) {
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
    List<Place> covered = new ArrayList<>();
    environments.forEach(
        name -> covered.addAll(places(target -> target.environment().equals(name), name)));
    // An account includes its clusters. A target that has left tasuki.yml counts as production.
    targets.forEach(name ->
        covered.addAll(
            places(
                target -> target.name().equals(name) || target.account().equals(name),
                PRODUCTION)));
    List<String> lacking =
        (covered.isEmpty() ? everywhere() : covered)
            .stream()
                .filter(place -> !executes(person, place))
                .filter(place ->
                    !allowances.mayAnything(person, Verb.EXECUTE)
                        || members().anyMatch(member -> executes(member, place)))
                .map(place -> nameInRefusal(person, place))
                .distinct()
                .sorted()
                .toList();
    if (!lacking.isEmpty()) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          Text.of("rights.lacking", String.join(", ", lacking), person.name()));
    }
  }

  /** The environment, and also the target if the person may execute on others in it. */
  private String nameInRefusal(Person person, Place lacking) {
    boolean partly =
        everywhere().stream()
            .anyMatch(other ->
                other.environment().equals(lacking.environment()) && executes(person, other));
    return partly && !lacking.target().isEmpty()
        ? lacking.environment() + " (" + lacking.target() + ")"
        : lacking.environment();
  }

  /** What an order affects. The target is empty if none is configured there. */
  private record Place(String target, String environment) {}

  private List<Place> places(Predicate<Target> wanted, String environmentIfNone) {
    List<Place> found =
        all.stream()
            .filter(wanted)
            .map(target -> new Place(target.name(), target.environment()))
            .toList();
    return found.isEmpty() ? List.of(new Place("", environmentIfNone)) : found;
  }

  private List<Place> everywhere() {
    return places(_ -> true, PRODUCTION);
  }

  private Stream<Person> members() {
    People now = people.get();
    return now.members().keySet().stream()
        .map(name -> new Person(name, now.groupsOf(name, clock.instant())));
  }

  private boolean executes(Person person, Place place) {
    return allowances.mayAnything(person, Verb.EXECUTE, place.target(), place.environment());
  }
}
