package dev.tasuki.slack.run;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Policy;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.slack.blockkit.SlackText;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Builds the Slack mentions that notify the users who may act. Absent members are replaced by their
 * substitutes.
 */
public final class Mentions {
  /** The maximum number of users to mention. For a larger group, the group's name is added. */
  private static final int MOST = 10;

  private final Supplier<People> people;
  private final Allowances allowances;
  private final InstantSource clock;
  private final String commander;

  public Mentions(People people, Policy policy, InstantSource clock) {
    this(() -> people, new Allowances(policy), clock, "");
  }

  /** By the members and the policy that are in force at each call. */
  public Mentions(TasukiConfiguration configuration, InstantSource clock) {
    this(configuration::people, Allowances.of(configuration), clock, "");
  }

  private Mentions(
      Supplier<People> people, Allowances allowances, InstantSource clock, String commander) {
    this.people = people;
    this.allowances = allowances;
    this.clock = clock;
    this.commander = commander;
  }

  /** The same for a run whose incident this person commands. */
  public Mentions commandedBy(String person) {
    return new Mentions(people, allowances, clock, person);
  }

  /** Those whose approval is still needed; nobody decides about what they asked for themselves. */
  String deciding(RunView view, OpenApproval request) {
    List<String> groups = request.awaited();
    return text(
        groups,
        members(groups).stream()
            .filter(member -> !member.name().equals(view.start().requester().name()))
            .filter(member -> !request.approved().contains(member.name()))
            .toList());
  }

  /** Those who may answer a form. */
  String answering(OpenForm form) {
    return text(form.who(), members(form.who()));
  }

  /**
   * Mentions those of the target's owners and the requester who may send commands to the run. If
   * there are none, mentions everybody who may.
   */
  String ordering(RunView view) {
    List<String> owners = owners(view);
    List<Member> near =
        people.get().members().values().stream()
            .filter(member ->
                member.name().equals(view.start().accountable().name()) || in(member, owners))
            .filter(member -> may(member, view))
            .toList();
    List<Member> called =
        near.isEmpty()
            ? people.get().members().values().stream().filter(member -> may(member, view)).toList()
            : near;
    return text(owners, called);
  }

  /** The groups, with {@code @}, that the owners of a run's target escalate to. */
  List<String> behind(RunView view) {
    return owners(view).stream()
        .flatMap(owner -> Optional.ofNullable(people.get().groups().get(owner)).stream())
        .map(Group::escalatesTo)
        .filter(next -> !next.isEmpty())
        .toList();
  }

  /** Everybody in some groups. */
  public String all(List<String> groups) {
    return text(groups, members(groups));
  }

  private static List<String> owners(RunView view) {
    return view.target().owner().isEmpty() ? List.of() : List.of(view.target().owner());
  }

  private List<Member> members(Collection<String> groups) {
    return people.get().members().values().stream().filter(member -> in(member, groups)).toList();
  }

  private boolean in(Member member, Collection<String> groups) {
    return groups.contains(member.name())
        || (groups.contains(IncidentView.COMMANDER) && member.name().equals(commander))
        || people.get().groupsOf(member.name(), clock.instant()).stream()
            .anyMatch(groups::contains);
  }

  private boolean may(Member member, RunView view) {
    return allowances.mayCommand(
        new Person(member.name(), people.get().groupsOf(member.name(), clock.instant())),
        view.runbook(),
        view.target().name(),
        view.target().environment(),
        view.start().mode().word());
  }

  /** If nobody can be mentioned, writes the group names as plain text, which notifies nobody. */
  private String text(List<String> groups, List<Member> called) {
    List<String> words = new ArrayList<>();
    called.stream()
        .filter(member -> !away(member))
        .flatMap(member -> member.slackUser().stream())
        .distinct()
        .limit(MOST)
        .forEach(user -> words.add("<@" + user + ">"));
    groups.stream()
        .flatMap(name ->
            Optional.ofNullable(people.get().groups().get(name))
                .flatMap(Group::slackGroup)
                .stream())
        .forEach(id -> words.add("<!subteam^" + id + ">"));
    if (words.isEmpty() || called.size() > MOST) {
      groups.forEach(group -> words.add(SlackText.line(group, 100)));
    }
    return String.join(" ", words);
  }

  private boolean away(Member member) {
    return member.substitute().filter(by -> today().isBefore(by.until())).isPresent();
  }

  private LocalDate today() {
    return clock.instant().atZone(ZoneOffset.UTC).toLocalDate();
  }
}
