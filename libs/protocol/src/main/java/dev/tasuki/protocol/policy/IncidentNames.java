package dev.tasuki.protocol.policy;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.policy.OnCallSchedule;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Substitute;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentCommand.ActionItem;
import dev.tasuki.incidents.model.IncidentCommand.Call;
import dev.tasuki.incidents.model.IncidentCommand.Deputy;
import dev.tasuki.incidents.model.IncidentCommand.HandOver;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the names in openings and commands against tasuki.yml, which an incident does not know.
 */
public final class IncidentNames {
  private final TasukiConfiguration configuration;
  private final TargetLookup targets;

  public IncidentNames(TasukiConfiguration configuration) {
    this.configuration = configuration;
    this.targets = new TargetLookup(configuration);
  }

  /**
   * The opening with today's rules.
   *
   * @throws RunbookException {@code PARAMETER_INVALID}, {@code INCIDENT_REFUSED}
   */
  public IncidentOrigin origin(IncidentOpening opening, Person person, String clickId, Instant at) {
    List<Target> places = opening.targets().stream().map(this::target).toList();
    places.forEach(place -> checkForDrill(opening, place));
    String only = opening.restrictedTo();
    if (!only.isEmpty() && !configuration.people().groups().containsKey(only)) {
      throw unknown(only, configuration.people().groups().keySet());
    }
    return new IncidentOrigin(
        opening,
        configuration.incidents().rules(),
        places.stream().map(Target::owner).filter(owner -> !owner.isEmpty()).distinct().toList(),
        person,
        clickId,
        at,
        configuration.slack().isPresent() || (only.isEmpty() && hasWebhook(places)),
        IncidentOrigin.VERSION,
        firstPeople(opening, at),
        configuration.systems().of(SystemKind.PAGERDUTY).stream()
            .anyMatch(pager -> pager.has("api-key")));
  }

  private boolean hasWebhook(List<Target> places) {
    return Stream.concat(places.stream(), Stream.of(Target.none()))
        .anyMatch(place -> !configuration.systems().webhooks(place).isEmpty());
  }

  /**
   * For each group, the first member in tasuki.yml who may be commander. An absent member is
   * replaced by their substitute.
   */
  private SortedMap<String, String> firstPeople(IncidentOpening opening, Instant now) {
    IncidentRights rights = new IncidentRights(new Allowances(configuration.policy()), targets);
    People people = configuration.people();
    SortedMap<String, String> first = new TreeMap<>();
    LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
    for (Group group : people.groups().values()) {
      people.listedIn(group, now).stream()
          .flatMap(name -> Optional.ofNullable(people.members().get(name)).stream())
          .map(member ->
              member
                  .substitute()
                  .filter(it -> today.isBefore(it.until()))
                  .map(Substitute::by)
                  .orElse(member.name()))
          .filter(name ->
              rights.mayCommand(new Person(name, people.groupsOf(name, now)), opening.targets()))
          .findFirst()
          .ifPresent(person -> first.put(group.name(), person));
    }
    Stream.concat(
            people.duty().values().stream().map(OnCallSchedule::group), first.keySet().stream())
        .flatMap(group -> Optional.ofNullable(first.get(group)).stream())
        .findFirst()
        .ifPresent(person -> first.put(IncidentOrigin.LAST_RESORT, person));
    people
        .roles()
        .forEach((role, group) ->
            Optional.ofNullable(first.get(group)).ifPresent(person -> first.put(role, person)));
    return first;
  }

  private Target target(String name) {
    return targets
        .find(name)
        .orElseThrow(() ->
            unknown(
                name,
                Stream.concat(
                        configuration.clusters().keySet().stream(),
                        configuration.accounts().keySet().stream())
                    .toList()));
  }

  /**
   * Keeps a drill to the targets that are marked for drills.
   *
   * @throws RunbookException {@code INCIDENT_REFUSED}
   */
  public void checkForDrill(IncidentOpening opening, Target place) {
    if (opening.drill() && place.isPlace() && !configuration.incidents().forDrills(place.name())) {
      throw new RunbookException(
          RunbookError.INCIDENT_REFUSED, Text.of("incident.target-not-for-drills", place.name()));
    }
  }

  /**
   * Checks that the member or group that a command names exists and may see the incident.
   *
   * @param restrictedTo the group that the incident is restricted to; empty for none
   * @throws RunbookException {@code PARAMETER_INVALID}, {@code INCIDENT_REFUSED}
   */
  public void check(IncidentCommand command, String restrictedTo, Instant now) {
    if (command instanceof HandOver it) {
      check(it.to(), true, restrictedTo, now);
    } else if (command instanceof Deputy it) {
      check(it.person(), false, restrictedTo, now);
    } else if (command instanceof Call it) {
      check(it.who(), true, restrictedTo, now);
    } else if (command instanceof ActionItem it) {
      check(it.owner(), true, restrictedTo, now);
    }
  }

  private void check(String name, boolean orGroup, String restrictedTo, Instant now) {
    People people = configuration.people();
    List<String> known =
        Stream.concat(
                people.members().keySet().stream(),
                people.groups().keySet().stream().filter(_ -> orGroup))
            .toList();
    if (!known.contains(name)) {
      throw unknown(name, known);
    }
    if (!restrictedTo.isEmpty()
        && !name.equals(restrictedTo)
        && !people.groupsOf(name, now).contains(restrictedTo)) {
      throw new RunbookException(
          RunbookError.INCIDENT_REFUSED, Text.of("incident.members-only", restrictedTo));
    }
  }

  private static RunbookException unknown(String name, Collection<String> known) {
    return new RunbookException(
        RunbookError.PARAMETER_INVALID,
        Text.of(
            "incident.unknown-name",
            ShortText.of(TerminalText.line(name), 100),
            ShortText.of(String.join(", ", known), 300)));
  }
}
