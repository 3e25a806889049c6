package dev.tasuki.starter.ring;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.Ring;
import dev.tasuki.configuration.targets.RingMembers;
import dev.tasuki.protocol.activity.UnitsRequest;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedActions;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The accounts that AWS had in the units of a ring at its start, and the steps that check them
 * again.
 */
final class RingUnits {
  private static final int NAMED = 5;
  private final Ring ring;
  private final TasukiConfiguration configuration;
  private final Locale language;
  private final List<UnitsRequest.Member> members;
  private final PinnedActions actions = new PinnedActions(StandardCatalogue.get());

  RingUnits(Ring ring, TasukiConfiguration configuration, OrganizationUnits aws, Locale language) {
    this.ring = ring;
    this.configuration = configuration;
    this.language = language;
    List<String> units =
        ring.waves().stream()
            .flatMap(wave -> wave.selection().units().stream())
            .distinct()
            .toList();
    this.members =
        ring.organization()
            .map(name -> configuration.accounts().get(name))
            .map(account -> aws.members(new TargetLookup(configuration).of(account), units))
            .orElse(List.of());
  }

  /** An empty wave is refused, or production could be the first to get a change. */
  List<Ring.Wave> waves() {
    if (ring.organization().isEmpty()) {
      return ring.waves();
    }
    RingMembers left =
        new RingMembers(
            configuration.accounts().values(), configuration.clusters().values(), ring.except());
    List<Ring.Wave> waves = new ArrayList<>();
    for (Ring.Wave wave : ring.waves()) {
      List<String> targets =
          left.take(
              wave.selection(),
              (account, unit) -> of(account).anyMatch(one -> one.unit().equals(unit)));
      if (targets.isEmpty()) {
        throw new RunbookException(
            RunbookError.PARAMETER_INVALID,
            Text.of("units.empty-wave", waves.size() + 1, ring.name()));
      }
      waves.add(new Ring.Wave(targets, wave.atMost(), wave.soak(), wave.selection()));
    }
    return waves;
  }

  /** What the approval request of a wave adds about its units; empty if AWS was not asked. */
  String note(Ring.Wave wave) {
    List<String> units = wave.selection().units();
    if (ring.organization().isEmpty() || units.isEmpty()) {
      return "";
    }
    List<String> unknown =
        members.stream()
            .filter(one -> units.contains(one.unit()))
            .map(UnitsRequest.Member::id)
            .distinct()
            .filter(id ->
                configuration.accounts().values().stream()
                    .noneMatch(account -> account.id().equals(id)))
            .toList();
    String note =
        " " + Text.of("ring.units", Bounded.line(String.join(", ", units), 80)).in(language);
    if (unknown.isEmpty()) {
      return note;
    }
    return note
        + " "
        + Text.of(
                "ring.unconfigured",
                unknown.size(),
                unknown.stream()
                    .limit(NAMED)
                    .collect(Collectors.joining(", ", "", unknown.size() > NAMED ? ", …" : "")))
            .in(language);
  }

  /**
   * Holds the ring if the target's account was moved since the start. Units themselves cannot move.
   */
  Optional<Step> check(String id, Target target) {
    return of(target.account())
        .findFirst()
        .map(member -> {
          SortedMap<String, Object> with =
              new TreeMap<>(
                  Map.of(
                      "service",
                      "organizations",
                      "operation",
                      "ListParents",
                      "params",
                      Map.of("childId", member.id())));
          actions.add("aws.call", with);
          Until stays =
              new Until(
                  new Expression("result.stays"),
                  new Template("5s"),
                  new Template("0s"),
                  new Template("5m"),
                  Optional.of(new Expression("!result.stays")),
                  OnTimeout.HOLD,
                  Optional.of(new Template(Text.of("ring.moved", target.account()).in(language))),
                  Optional.empty(),
                  Optional.empty());
          return RingSteps.read(
              id,
              Text.of("ring.stays", target.account()).in(language),
              ring.organization().orElseThrow(),
              "aws.call",
              with,
              Map.of(
                  "stays",
                  new Expression(
                      "result.parents.exists(p,p.id==%s)".formatted(Json.write(member.parent())))),
              Optional.of(stays));
        });
  }

  /** Of the actions in the steps that were made. */
  SortedMap<String, ActionFacts> facts() {
    return actions.facts();
  }

  private Stream<UnitsRequest.Member> of(String account) {
    return Optional.ofNullable(configuration.accounts().get(account)).stream()
        .flatMap(found -> members.stream().filter(one -> one.id().equals(found.id())));
  }
}
