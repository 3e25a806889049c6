package dev.tasuki.starter.alert;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.TasukiConfiguration.Integration;
import dev.tasuki.configuration.Verb;
import dev.tasuki.definition.TriggerStart;
import dev.tasuki.message.Messages;
import dev.tasuki.policy.Allowances;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.AlertOrigin;
import dev.tasuki.record.Mode;
import dev.tasuki.record.Person;
import dev.tasuki.record.Target;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.starter.run.Runbooks;
import dev.tasuki.starter.run.StartableRunbook;
import dev.tasuki.starter.run.StartableRunbook.Fitted;
import dev.tasuki.starter.run.StartableRunbook.TriggerMatch;
import dev.tasuki.starter.run.StartableRunbook.Triggered;
import dev.tasuki.starter.text.Bounded;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Says which runs an alert wants. Each trigger of each runbook is asked by itself. */
public final class WantedRuns {
  private static final int LONGEST_NAME = 200;
  private static final int LONGEST_LINK = 1_000;
  private static final int LONGEST_REASON = 1_000;

  private final Runbooks runbooks;
  private final ConfiguredTargets targets;
  private final Allowances allowances;
  private final Audit audit;
  private final Locale language;

  public WantedRuns(
      Runbooks runbooks,
      ConfiguredTargets targets,
      Allowances allowances,
      Audit audit,
      Locale language) {
    this.runbooks = runbooks;
    this.targets = targets;
    this.allowances = allowances;
    this.audit = audit;
    this.language = language;
  }

  /** What the runbooks make of one alert; both are empty where none answers it. */
  record Found(List<WantedRun> wanted, List<Unstarted> unstarted) {
    Found {
      wanted = List.copyOf(wanted);
      unstarted = List.copyOf(unstarted);
    }
  }

  Found of(Integration integration, Alert alert) {
    Found first = of(integration, alert, false);
    if (!first.wanted().isEmpty()) {
      return first;
    }
    Found otherwise = of(integration, alert, true);
    List<Unstarted> unstarted = new ArrayList<>(first.unstarted());
    unstarted.addAll(otherwise.unstarted());
    return new Found(otherwise.wanted(), unstarted);
  }

  private Found of(Integration integration, Alert alert, boolean otherwise) {
    List<WantedRun> wanted = new ArrayList<>();
    List<Unstarted> unstarted = new ArrayList<>();
    for (StartableRunbook runbook : runbooks.all()) {
      String id = runbook.definition().id();
      Triggered triggered =
          runbook.match(integration.source(), alert.asSeenByTriggers(), otherwise);
      for (String failure : triggered.failures()) {
        unstarted.add(
            new Unstarted(
                alert,
                id,
                "trigger-failed",
                "",
                new RunbookException(RunbookError.EXPRESSION_INVALID, failure)));
      }
      for (TriggerMatch match : triggered.matches()) {
        String named = Bounded.line(match.target(), LONGEST_NAME);
        String outcome = "target-unknown";
        try {
          Target target = target(runbook, match);
          outcome = "refused";
          checkMayName(integration, runbook, target);
          outcome = "parameter-invalid";
          Fitted fitted = runbook.fit(match.parameters());
          var _ = runbook.parameters(fitted.values());
          outcome = "not-allowed";
          WantedRun run = wanted(integration, runbook, match, target, fitted, alert);
          outcome = "refused";
          targets.checkSystems(runbook.pin(), target, run.start().mode());
          wanted.add(run);
        } catch (RunbookException e) {
          unstarted.add(new Unstarted(alert, id, outcome, named, e));
        }
      }
    }
    return new Found(wanted, unstarted);
  }

  private WantedRun wanted(
      Integration integration,
      StartableRunbook runbook,
      TriggerMatch match,
      Target target,
      Fitted fitted,
      Alert alert) {
    String id = runbook.definition().id();
    Mode mode = mode(integration, runbook, target, match.start());
    allowances.check(asker(integration), Verb.ofMode(mode.word()), id, target.environment());
    boolean proposed = match.start() == TriggerStart.PROPOSE;
    String command = Bounded.line(Proposal.command(id, fitted.values(), target), Proposal.LONGEST);
    RunStart start =
        new RunStart(
            runbook,
            target,
            fitted.values(),
            asker(integration),
            mode,
            reason(proposed, command, fitted.ignored()),
            Optional.of(origin(integration, alert, proposed)),
            List.of(
                "alert",
                integration.name(),
                alert.identity(),
                alert.since().toString(),
                id,
                target.name()),
            alert.severity(),
            Optional.empty());
    return new WantedRun(start, proposed, command, fitted.ignored());
  }

  /** Never a choice of ours: a trigger that names no target starts nothing that needs one. */
  private Target target(StartableRunbook runbook, TriggerMatch match) {
    return targets.choose(
        runbook.definition(),
        runbook.definition().target() == TargetKind.NONE
            ? Optional.empty()
            : Optional.of(match.target()));
  }

  private static void checkMayName(
      Integration integration, StartableRunbook runbook, Target target) {
    if (runbook.definition().target() != TargetKind.NONE
        && !integration.targets().contains(target.name())) {
      throw new RunbookException(
          RunbookError.TARGET_NOT_ALLOWED,
          "integration \"%s\" may not name \"%s\"; add it to alerts.%s.targets in tasuki.yml, or mend the label"
              .formatted(integration.name(), target.name(), integration.name()));
    }
  }

  private String reason(boolean proposed, String command, List<String> ignored) {
    List<String> parts = new ArrayList<>();
    if (proposed) {
      parts.add(Proposal.text(command, language));
    }
    if (!ignored.isEmpty()) {
      parts.add(
          Messages.of(WantedRuns.class, language).text("ignored", String.join(". ", ignored)));
    }
    return Bounded.line(String.join(" ", parts), LONGEST_REASON);
  }

  private static AlertOrigin origin(Integration integration, Alert alert, boolean proposed) {
    return new AlertOrigin(
        integration.name(),
        alert.identity(),
        alert.name(),
        alert.summary(),
        alert.link().length() > LONGEST_LINK ? "" : alert.link(),
        alert.since(),
        proposed);
  }

  private static Person asker(Integration integration) {
    return new Person("alert:" + integration.name(), List.of());
  }

  /** The least of what the runbook's trigger asks, the integration may and policy allows. */
  private Mode mode(
      Integration integration, StartableRunbook runbook, Target target, TriggerStart asked) {
    if (asked != TriggerStart.EXECUTE || !integration.start().equals(Mode.EXECUTE.word())) {
      return Mode.DIAGNOSE;
    }
    try {
      allowances.check(
          asker(integration), Verb.EXECUTE, runbook.definition().id(), target.environment());
      return Mode.EXECUTE;
    } catch (RunbookException e) {
      audit.refused("alert", asker(integration).name(), runbook.definition().id(), e);
      return Mode.DIAGNOSE;
    }
  }
}
