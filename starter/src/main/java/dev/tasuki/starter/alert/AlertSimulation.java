package dev.tasuki.starter.alert;

import dev.tasuki.configuration.TasukiConfiguration.Integration;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.Mode;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.library.StartableRunbook.TriggerMatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says trigger by trigger what an alert would start, by the code that the starter decides with. */
record AlertSimulation(
    Runbooks runbooks, WantedRuns wantedRuns, Integration integration, boolean configured) {
  /**
   * What one trigger makes of the alert.
   *
   * @param trigger its number in the runbook, from 1
   * @param outcome {@code starts}, {@code no-match}, {@code not-needed}, or why it starts nothing
   */
  record TriggerResult(
      String runbook,
      int trigger,
      String outcome,
      String target,
      String mode,
      SortedMap<String, Object> parameters,
      List<String> reasons) {
    boolean starts() {
      return outcome.equals("starts");
    }
  }

  record TriedAlert(String status, SortedMap<String, Object> alert, List<TriggerResult> triggers) {}

  TriedAlert of(Alert sent) {
    Alert alert = wantedRuns.placed(integration, sent);
    List<TriggerResult> results = new ArrayList<>();
    for (boolean otherwise : List.of(false, true)) {
      boolean taken = results.stream().anyMatch(TriggerResult::starts);
      for (StartableRunbook runbook : runbooks.all()) {
        int number = 0;
        for (Trigger trigger : runbook.definition().triggers()) {
          number++;
          if (alert.status() == Alert.Status.FIRING
              && trigger.otherwise() == otherwise
              && TriggerMatcher.hears(trigger, alert.source())) {
            TriggerResult result = ask(runbook, number, trigger, alert);
            boolean twice =
                results.stream()
                    .anyMatch(
                        other ->
                            other.starts()
                                && other.runbook().equals(result.runbook())
                                && other.target().equals(result.target()));
            results.add(
                result.starts() && (taken || twice)
                    ? nothing(runbook, number, "not-needed", "another trigger takes this alert")
                    : result);
          }
        }
      }
    }
    results.sort(
        Comparator.comparing((TriggerResult one) -> !one.starts())
            .thenComparing(one -> one.outcome().equals("no-match")));
    return new TriedAlert(
        alert.status().name().toLowerCase(Locale.ROOT), alert.asSeenByTriggers(), results);
  }

  private TriggerResult ask(StartableRunbook runbook, int number, Trigger trigger, Alert alert) {
    String id = runbook.definition().id();
    try {
      Optional<TriggerMatcher.Match> fits =
          TriggerMatcher.ask(runbook.definition(), trigger, alert.asSeenByTriggers());
      if (fits.isEmpty()) {
        return nothing(
            runbook, number, "no-match", "this condition is false: " + trigger.when().text());
      }
      TriggerMatch match =
          new TriggerMatch(fits.get().targetName(), fits.get().parameters(), fits.get().start());
      if (!configured) {
        StartableRunbook.Fitted fitted = runbook.fit(match.parameters());
        return new TriggerResult(
            id,
            number,
            "starts",
            match.target(),
            match.start().word(),
            runbook.parameters(fitted.values()),
            fitted.ignored());
      }
      WantedRuns.Found found = wantedRuns.of(integration, alert, runbook, match);
      if (found.wanted().isEmpty()) {
        UnstartedAlert why = found.unstarted().getFirst();
        return nothing(runbook, number, why.outcome(), why.answer().message());
      }
      WantedRun run = found.wanted().getFirst();
      List<String> reasons = new ArrayList<>(run.ignored());
      if (match.start() == TriggerStart.EXECUTE && run.start().mode() != Mode.EXECUTE) {
        reasons.add(
            run.limited()
                .map(RunbookException::getMessage)
                .orElse("the trigger says execute, and the integration starts at most diagnose"));
      }
      return new TriggerResult(
          id,
          number,
          "starts",
          run.start().target().name(),
          run.proposed() ? TriggerStart.PROPOSE.word() : run.start().mode().word(),
          runbook.parameters(run.start().parameters()),
          reasons);
    } catch (RunbookException e) {
      return nothing(
          runbook,
          number,
          Expressions.lacksKey(e) ? "no-match" : "trigger-failed",
          String.valueOf(e.getMessage()));
    }
  }

  private static TriggerResult nothing(
      StartableRunbook runbook, int number, String outcome, String why) {
    return new TriggerResult(
        runbook.definition().id(), number, outcome, "", "", new TreeMap<>(), List.of(why));
  }
}
