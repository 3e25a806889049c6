package dev.tasuki.starter.run;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.UnavailableFix;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/**
 * What a user needs in order to start a runbook. The fixes that a run offers pass the same checks,
 * so that no front end shows a button that would be refused.
 */
record StartChecks(
    Runbooks runbooks, ConfiguredTargets targets, Allowances allowances, Person person) {
  void checkGroup() {
    if (lacksGroup()) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("start.no-group", person.name()));
    }
  }

  private boolean lacksGroup() {
    return person.groups().isEmpty() && !Allowances.isClient(person);
  }

  /** By the policy alone, so that a list of runbooks costs little. */
  StartChoices choices(RunbookDefinition runbook) {
    SequencedSet<String> places = new LinkedHashSet<>();
    Set<Mode> modes = EnumSet.noneOf(Mode.class);
    targets
        .nameable(runbook.target())
        .forEach((name, members) -> {
          for (Mode mode : Mode.values()) {
            if (members.stream().allMatch(one -> isOffered(runbook.id(), mode, one))) {
              places.add(name);
              modes.add(mode);
            }
          }
        });
    return new StartChoices(
        runbook.target() == TargetKind.NONE ? List.of() : List.copyOf(places), List.copyOf(modes));
  }

  /** A run that changes nothing is of no use to a user who may not view it. */
  private boolean isOffered(String runbook, Mode mode, Target target) {
    return !lacksGroup()
        && allowances.may(person, Verb.ofMode(mode.word()), runbook, target)
        && (mode == Mode.EXECUTE || allowances.mayView(person, runbook, target));
  }

  /** Checks one target of a start, which has named either that target or its ring. */
  void check(StartableRunbook runbook, Mode mode, Target target, String named) {
    allowances.check(person, Verb.ofMode(mode.word()), runbook.definition().id(), target);
    allowances.checkTarget(person, named);
    targets.checkStart(runbook.on(target).pin(), target, mode);
  }

  /**
   * The run with its unavailable fixes. It does not wait for runbooks that are still loading, and
   * leaves a ring to its start, which may have to ask AWS for its targets.
   */
  RunView withCheckedOffers(RunView run) {
    if (!runbooks.loaded() || run.target().kind().equals("ring")) {
      return run;
    }
    return run.withUnavailable(
        FixOffer.of(run).stream()
            .map(FixOffer::runbook)
            .distinct()
            .flatMap(id -> whyUnavailable(id, run.target()).stream())
            .toList());
  }

  private Optional<UnavailableFix> whyUnavailable(String id, Target diagnosed) {
    try {
      StartableRunbook runbook = runbooks.get(id);
      if (runbook.pin().onlyReads()) {
        return Optional.of(UnavailableFix.onlyReads(id));
      }
      checkGroup();
      List<Optional<Text>> refusals =
          targets.forFix(runbook.definition(), diagnosed).stream()
              .map(target -> refusal(runbook, target))
              .toList();
      return refusals.contains(Optional.empty())
          ? Optional.empty()
          : refusals.getFirst().map(why -> UnavailableFix.of(id, why));
    } catch (RunbookException e) {
      return Optional.of(UnavailableFix.of(id, e.text()));
    }
  }

  private Optional<Text> refusal(StartableRunbook runbook, Target target) {
    try {
      check(runbook, Mode.EXECUTE, target, target.name());
    } catch (RunbookException e) {
      return Optional.of(e.text());
    }
    return allowances
        .whyNobodyMay(runbook.definition().id(), target)
        .filter(_ -> allowances.actsForMembers(person))
        .or(() -> targets.whyReadOnly(runbook, target));
  }
}
