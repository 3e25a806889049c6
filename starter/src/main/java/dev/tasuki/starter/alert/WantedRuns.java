package dev.tasuki.starter.alert;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.start.StartRules;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.RunIds;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says which runs an alert wants. Each trigger of each runbook is asked by itself. */
final class WantedRuns {
  private static final int LONGEST_NAME = 200;
  private static final int LONGEST_LINK = 1_000;
  private static final int LONGEST_REASON = 1_000;

  private final Runbooks runbooks;
  private final ConfiguredTargets targets;
  private final StartRules rules;
  private final Allowances allowances;
  private final AlertTargets names;
  private final AlertPlaces places;
  private final Locale language;

  WantedRuns(TasukiConfiguration configuration, Runbooks runbooks) {
    this.runbooks = runbooks;
    this.targets = new ConfiguredTargets(configuration);
    this.rules = new StartRules(configuration);
    this.allowances = Allowances.of(configuration);
    this.names = new AlertTargets(configuration);
    this.places = new AlertPlaces(configuration);
    this.language = configuration.language();
  }

  /** The alert as the triggers are to be asked about it. */
  Alert placed(Integration integration, Alert alert) {
    return places.placed(integration, alert);
  }

  /** What triggers see, with the clusters that the alert may be about and may start runs on. */
  SortedMap<String, Object> seen(Integration integration, Alert alert) {
    SortedMap<String, Object> seen = alert.asSeenByTriggers();
    List<String> clusters = names.clusters(alert);
    List<String> allowed = clusters.stream().filter(integration.targets()::contains).toList();
    // A cluster that the alert names and may not use is refused, and responders are told.
    seen.put("clusters", alert.place().cluster().isEmpty() ? allowed : clusters);
    return seen;
  }

  /** Ids of the runbooks that have a trigger for a source. */
  List<String> hearing(String source) {
    return runbooks.allVariants().stream()
        .map(StartableRunbook::definition)
        .filter(one ->
            one.triggers().stream().anyMatch(trigger -> TriggerMatcher.hears(trigger, source)))
        .map(RunbookDefinition::id)
        .distinct()
        .toList();
  }

  /** What the runbooks make of one alert; both are empty where none answers it. */
  record Found(List<WantedRun> wanted, List<UnstartedAlert> unstarted) {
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
    List<UnstartedAlert> unstarted = new ArrayList<>(first.unstarted());
    unstarted.addAll(otherwise.unstarted());
    return new Found(otherwise.wanted(), unstarted);
  }

  Found of(Integration integration, Alert alert, boolean otherwise) {
    // Of two triggers or parts that want the same run, the first counts.
    Map<String, WantedRun> wanted = new LinkedHashMap<>();
    Map<List<String>, UnstartedAlert> unstarted = new LinkedHashMap<>();
    for (Alert view : alert.views()) {
      Found found = ofPart(integration, view, otherwise);
      found.wanted().forEach(run -> wanted.putIfAbsent(run.start().id(), run));
      found
          .unstarted()
          .forEach(
              one -> unstarted.putIfAbsent(List.of(one.runbook(), one.answer().message()), one));
    }
    return new Found(List.copyOf(wanted.values()), List.copyOf(unstarted.values()));
  }

  private Found ofPart(Integration integration, Alert alert, boolean otherwise) {
    SortedMap<String, Object> seen = seen(integration, alert);
    List<WantedRun> wanted = new ArrayList<>();
    List<UnstartedAlert> unstarted = new ArrayList<>();
    for (StartableRunbook runbook : runbooks.allVariants()) {
      String id = runbook.definition().id();
      TriggerMatcher.Found triggered = runbook.match(alert.source(), seen, otherwise);
      for (Text failure : triggered.failures()) {
        unstarted.add(
            new UnstartedAlert(
                alert,
                id,
                "trigger-failed",
                "",
                new RunbookException(RunbookError.EXPRESSION_INVALID, failure)));
      }
      for (TriggerMatcher.Match match : triggered.matches()) {
        Found found = of(integration, alert, runbook, match);
        wanted.addAll(found.wanted());
        unstarted.addAll(found.unstarted());
      }
    }
    return new Found(wanted, unstarted);
  }

  /**
   * Turns a trigger match into a run request or a refusal; empty if the target uses another variant
   * of the runbook.
   */
  Found of(
      Integration integration, Alert alert, StartableRunbook runbook, TriggerMatcher.Match match) {
    String outcome = "target-unknown";
    try {
      Target target = target(runbook, match, alert);
      if (!runbook.isFor(target)) {
        return new Found(List.of(), List.of());
      }
      outcome = "refused";
      checkMayName(integration, runbook, target);
      outcome = "parameter-invalid";

      var _ = runbook.parameters(match.parameters());
      outcome = "not-allowed";
      WantedRun run = wanted(integration, runbook, match, target, alert);
      outcome = "refused";
      targets.checkStart(runbook.pin(), target, run.start().mode());
      return new Found(List.of(run), List.of());
    } catch (RunbookException e) {
      return new Found(
          List.of(),
          List.of(
              new UnstartedAlert(
                  alert,
                  runbook.definition().id(),
                  outcome,
                  Bounded.line(match.targetName(), LONGEST_NAME),
                  e)));
    }
  }

  private WantedRun wanted(
      Integration integration,
      StartableRunbook runbook,
      TriggerMatcher.Match match,
      Target target,
      Alert alert) {
    String id = runbook.definition().id();
    boolean executes =
        match.start() == TriggerStart.EXECUTE && integration.start().equals(Mode.EXECUTE.word());
    Optional<RunbookException> limited =
        executes ? whyNotExecute(integration, runbook, target) : Optional.empty();
    Mode mode = executes && limited.isEmpty() ? Mode.EXECUTE : Mode.DIAGNOSE;
    // An alarm that is wired twice is one run, unless one way may start more than the other.
    String scope = alert.ofAws() ? "aws/" + integration.start() : integration.name();
    String identity =
        alert.identity() + alert.partIn(match.parameters()).map("#"::concat).orElse("");
    List<List<String>> causes =
        alert.episodes().stream()
            .map(episode -> List.of("alert", scope, identity, episode, id, target.name()))
            .toList();
    allowances.check(asker(integration), Verb.ofMode(mode.word()), id, target);
    SortedMap<String, Object> seen = seen(integration, alert);
    SortedMap<String, Alteration> altered = match.altered(seen, alert.alterationsIn(seen));
    boolean proposed = match.start() == TriggerStart.PROPOSE;
    SortedMap<String, Object> shown = new TreeMap<>(match.parameters());
    altered.keySet().forEach(name -> shown.put(name, Proposal.UNKNOWN));
    String command = Bounded.line(Proposal.command(id, shown, target), Proposal.LONGEST);
    RunStart start =
        new RunStart(
            runbook,
            target,
            match.parameters(),
            asker(integration),
            mode,
            proposed ? Bounded.line(Proposal.text(command, language), LONGEST_REASON) : "",
            Optional.of(origin(integration, alert, proposed, altered)),
            causes.isEmpty() ? List.of() : causes.getFirst(),
            Bounded.line(alert.labels().getOrDefault("severity", ""), LONGEST_NAME),
            Optional.empty());
    return new WantedRun(
        start,
        proposed,
        command,
        alert,
        causes.stream().map(cause -> RunIds.of(id, target.name(), cause)).toList(),
        limited);
  }

  /** Never guesses a target: a trigger without a target cannot start a runbook that needs one. */
  private Target target(StartableRunbook runbook, TriggerMatcher.Match match, Alert alert) {
    return targets.choose(
        runbook.definition(),
        runbook.definition().target() == TargetKind.NONE
            ? Optional.empty()
            : Optional.of(names.name(runbook.definition().target(), match.targetName(), alert)));
  }

  private static void checkMayName(
      Integration integration, StartableRunbook runbook, Target target) {
    if (runbook.definition().target() != TargetKind.NONE
        && !integration.targets().contains(target.name())) {
      throw new RunbookException(
          RunbookError.TARGET_NOT_ALLOWED,
          Text.of(
              "integration.target-not-allowed",
              integration.name(),
              target.name(),
              integration.name()));
    }
  }

  private static AlertOrigin origin(
      Integration integration,
      Alert alert,
      boolean proposed,
      SortedMap<String, Alteration> altered) {
    return new AlertOrigin(
        integration.name(),
        alert.identity(),
        alert.name(),
        alert.summary(),
        alert.link().length() > LONGEST_LINK ? "" : alert.link(),
        alert.since(),
        proposed,
        altered);
  }

  private static Person asker(Integration integration) {
    return new Person("alert:" + integration.name(), List.of());
  }

  private Optional<RunbookException> whyNotExecute(
      Integration integration, StartableRunbook runbook, Target target) {
    try {
      allowances.check(asker(integration), Verb.EXECUTE, runbook.definition().id(), target);
      rules.checkProtected(runbook.pin(), Mode.EXECUTE);
      return Optional.empty();
    } catch (RunbookException e) {
      return Optional.of(e);
    }
  }
}
