package dev.tasuki.starter.alert;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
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
      @JsonSerialize(contentUsing = ToStringSerializer.class) List<Text> reasons,
      @JsonIgnore String part) {
    TriggerResult(String runbook, int trigger, String outcome, Text why) {
      this(runbook, trigger, outcome, "", "", new TreeMap<>(), List.of(why), "");
    }

    private boolean isTheSameRunAs(TriggerResult other) {
      return other.starts()
          && List.of(runbook, target, part)
              .equals(List.of(other.runbook, other.target, other.part));
    }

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
      for (Alert view : alert.status() == Alert.Status.FIRING ? alert.views() : List.<Alert>of()) {
        for (TriggerResult result : ask(view, otherwise)) {
          boolean twice = results.stream().anyMatch(result::isTheSameRunAs);
          TriggerResult shown =
              result.starts() && (taken || twice)
                  ? new TriggerResult(
                      result.runbook(), result.trigger(), "not-needed", Text.of("trial.taken"))
                  : result;
          // The parts of an alert get the same answer from most triggers.
          if (!results.contains(shown) && !results.contains(result)) {
            results.add(shown);
          }
        }
      }
    }
    results.sort(
        Comparator.comparing((TriggerResult one) -> !one.starts())
            .thenComparing(one -> one.outcome().equals("no-match")));
    return new TriedAlert(alert.status().name().toLowerCase(Locale.ROOT), seen(alert), results);
  }

  private SortedMap<String, Object> seen(Alert alert) {
    return configured ? wantedRuns.seen(integration, alert) : alert.asSeenByTriggers();
  }

  private List<TriggerResult> ask(Alert alert, boolean otherwise) {
    SortedMap<String, Object> seen = seen(alert);
    List<TriggerResult> results = new ArrayList<>();
    for (StartableRunbook runbook : configured ? runbooks.allVariants() : runbooks.all()) {
      String id = runbook.definition().id();
      int number = 0;
      for (Trigger trigger : runbook.definition().triggers()) {
        number++;
        if (trigger.otherwise() != otherwise || !TriggerMatcher.hears(trigger, alert.source())) {
          continue;
        }
        try {
          List<TriggerMatcher.Match> fits = TriggerMatcher.ask(runbook.definition(), trigger, seen);
          if (fits.isEmpty()) {
            results.add(
                new TriggerResult(
                    id, number, "no-match", Text.of("trial.false", trigger.when().text())));
          }
          for (TriggerMatcher.Match one : fits) {
            results.add(result(runbook, number, one, alert));
          }
        } catch (RunbookException e) {
          String outcome = Expressions.lacksKey(e) ? "no-match" : "trigger-failed";
          results.add(new TriggerResult(id, number, outcome, CauseText.message(e)));
        }
      }
    }
    return results;
  }

  private TriggerResult result(
      StartableRunbook runbook, int number, TriggerMatcher.Match match, Alert alert) {
    String id = runbook.definition().id();
    String part = alert.partIn(match.parameters()).orElse("");
    if (!configured) {

      return new TriggerResult(
          id,
          number,
          "starts",
          match.targetName(),
          match.start().word(),
          runbook.parameters(match.parameters()),
          List.of(),
          part);
    }
    WantedRuns.Found found = wantedRuns.of(integration, alert, runbook, match);
    if (found.wanted().isEmpty() && found.unstarted().isEmpty()) {
      return new TriggerResult(
          id, number, "no-match", Text.of("settings.other-triggers", match.targetName()));
    }
    if (found.wanted().isEmpty()) {
      UnstartedAlert why = found.unstarted().getFirst();
      return new TriggerResult(id, number, why.outcome(), why.message());
    }
    WantedRun run = found.wanted().getFirst();
    List<Text> reasons = new ArrayList<>();
    if (match.start() == TriggerStart.EXECUTE && run.start().mode() != Mode.EXECUTE) {
      reasons.add(run.limited().map(RunbookException::text).orElse(Text.of("trial.limited")));
    }
    return new TriggerResult(
        id,
        number,
        "starts",
        run.start().target().name(),
        run.proposed() ? TriggerStart.PROPOSE.word() : run.start().mode().word(),
        runbook.parameters(run.start().parameters()),
        reasons,
        part);
  }
}
