package dev.tasuki.runbook.check.safety;

import com.google.common.base.Suppliers;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.GateRule;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.type.DurationText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Under the configured policy there are approvers who can pass each gate, also if one of them asked
 * for the run. A shipped runbook stays loaded while one of its gates can be passed: a release that
 * adds a branch must not take the runbook away.
 */
public final class GatesPassable implements Rule {
  private static final String OWNER = "@owner";

  private final TasukiConfiguration configuration;
  private final boolean shipped;

  public GatesPassable(TasukiConfiguration configuration, boolean shipped) {
    this.shipped = shipped;
    this.configuration = configuration;
  }

  /** A configured target, as far as policy looks at it. */
  private record Somewhere(String name, String environment, String owner) {}

  private record Unpassable(Place place, Text message, boolean everywhere) {}

  @Override
  public void check(Subject subject) {
    List<PlacedStep> gated =
        subject.outline().placedSteps().stream()
            .filter(placed -> placed.step().gate().isPresent())
            .toList();
    List<Unpassable> found = new ArrayList<>();
    for (PlacedStep node : gated) {
      check(subject, node, node.step().gate().orElseThrow()).ifPresent(found::add);
    }
    boolean stays = shipped && found.stream().filter(Unpassable::everywhere).count() < gated.size();
    Text hint = Text.of("gate.nobody.hint");
    for (Unpassable gate : found) {
      if (gate.everywhere() && !stays) {
        subject.error(RunbookError.GATE_UNPASSABLE, gate.place(), gate.message(), hint);
      } else {
        subject.warning(RunbookError.GATE_UNPASSABLE, gate.place(), gate.message(), hint);
      }
    }
  }

  private Optional<Unpassable> check(Subject subject, PlacedStep node, Gate gate) {
    Supplier<Risk> risk =
        Suppliers.memoize(() ->
            subject.outline().placedSteps().stream()
                .filter(placed -> placed.within(node))
                .flatMap(placed -> subject.risk(placed.step()).stream())
                .max(Comparator.naturalOrder())
                .orElse(Risk.READ));
    Place place = subject.sources().keyPlace(node.step(), "gate");
    groups(subject, node, gate);
    if (hasNoTarget(subject)
        && rule(risk, Target.none().environment())
            .filter(rule -> rule.approvers().stream().allMatch(this::meansOwner))
            .isPresent()) {
      subject.warning(
          RunbookError.GATE_UNPASSABLE,
          place,
          Text.of("gate.ownerless", node.step().name()),
          Text.of("gate.ownerless.hint"));
    }
    List<Somewhere> targets = targets(subject.definition().target());
    List<Text> stuck = new ArrayList<>();
    for (Somewhere target : targets) {
      rule(risk, target.environment())
          .ifPresentOrElse(
              rule -> people(subject, place, gate, rule, target, stuck),
              () -> stuck.add(Text.of("gate.nobody.rule", target.name())));
    }
    if (stuck.isEmpty()) {
      return Optional.empty();
    }
    Text message =
        Text.of("gate.nobody", node.step().name(), risk.get().word(), Text.sentences(stuck));
    return Optional.of(new Unpassable(place, message, stuck.size() == targets.size()));
  }

  private static boolean hasNoTarget(Subject subject) {
    return subject.definition().target() == TargetKind.NONE
        && subject.outline().placedSteps().stream()
            .allMatch(placed -> placed.step().cover().target().isEmpty());
  }

  /**
   * The risk is asked for only if it matters, because that of an AWS call needs its service's
   * model.
   */
  private Optional<GateRule> rule(Supplier<Risk> risk, String environment) {
    boolean matters =
        Stream.of(Risk.values()).map(any -> rule(any, environment)).distinct().count() > 1;
    return rule(matters ? risk.get() : Risk.READ, environment);
  }

  private Optional<GateRule> rule(Risk risk, String environment) {
    return configuration.policy().gateRule(risk.word(), environment);
  }

  private List<Somewhere> targets(TargetKind kind) {
    return switch (kind) {
      case CLUSTER ->
          configuration.clusters().values().stream()
              .map(one -> new Somewhere(one.name(), one.environment(), one.owner()))
              .toList();
      case ACCOUNT ->
          configuration.accounts().values().stream()
              .map(one -> new Somewhere(one.name(), one.environment(), one.owner()))
              .toList();
      case NONE -> List.of();
    };
  }

  private void people(
      Subject subject, Place place, Gate gate, GateRule rule, Somewhere target, List<Text> stuck) {
    SortedSet<String> members = new TreeSet<>();
    rule.approvers().forEach(group -> members.addAll(members(group, target)));
    Optional<String> empty =
        rule.approvers().stream().filter(group -> members(group, target).isEmpty()).findFirst();
    if (rule.each() && empty.isPresent()) {
      stuck.add(Text.of("gate.nobody.each", target.name(), empty.get()));
      return;
    }
    if (members.size() < rule.number()) {
      stuck.add(
          Text.of(
              "gate.nobody.number",
              target.name(),
              rule.number(),
              String.join(", ", rule.approvers()),
              members.size() == 1
                  ? Text.of("gate.nobody.one")
                  : Text.of("gate.nobody.many", members.size())));
    } else if (members.size() == rule.number()) {
      subject.warning(
          RunbookError.GATE_UNPASSABLE,
          place,
          Text.of("gate.needs-requester", target.name(), members.first()),
          Text.of("gate.needs-requester.hint", String.join(", ", rule.approvers())));
    }
    gate.expires()
        .filter(expires -> expires.compareTo(rule.expires()) > 0)
        .ifPresent(expires ->
            subject.error(
                RunbookError.VALUE_OUT_OF_BOUNDS,
                place,
                Text.of(
                    "gate.expires-too-late",
                    DurationText.write(expires),
                    target.name(),
                    DurationText.write(rule.expires())),
                Text.of("gate.expires-too-late.hint")));
  }

  private List<String> members(String group, Somewhere target) {
    String name = meansOwner(group) ? target.owner() : group;
    return Optional.ofNullable(configuration.people().groups().get(name))
        .map(Group::members)
        .orElse(List.of());
  }

  private void groups(Subject subject, PlacedStep node, Gate gate) {
    for (int i = 0; i < gate.approvers().size(); i++) {
      String group = gate.approvers().get(i);
      if (!meansOwner(group)
          && Optional.ofNullable(configuration.people().groups().get(group))
              .filter(found -> !found.members().isEmpty())
              .isEmpty()) {
        subject.unknown(
            RunbookError.GATE_UNPASSABLE,
            subject.sources().place(node.step(), "gate", "approvers", Integer.toString(i)),
            Text.of("gate.group-empty", group),
            group,
            configuration.people().groups().keySet(),
            Text.of("known.groups"));
      }
    }
  }

  /** Gates are checked as they are outside incidents. */
  private boolean meansOwner(String group) {
    return group.equals(OWNER)
        || (group.equals(IncidentView.COMMANDER)
            && !configuration.people().groups().containsKey(group));
  }
}
