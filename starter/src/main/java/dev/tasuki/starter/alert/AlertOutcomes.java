package dev.tasuki.starter.alert;

import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What becomes of the alerts of one post: it is counted, listed, audited, and answered. */
final class AlertOutcomes {
  private static final Logger LOG = LoggerFactory.getLogger(AlertOutcomes.class);

  /** The limit per request, so that an alert storm does not flood the channel. */
  private static final int MOST_NOTICES = 20;

  private final String integration;
  private final AlertCounts counts;
  private final RecentAlerts recent;
  private final Audit audit;
  private final Memories memories;
  private final Set<AlertAnswer.Run> runs = new LinkedHashSet<>();
  private final Set<AlertAnswer.HeldBack> heldBack = new LinkedHashSet<>();
  private final Set<AlertAnswer.NotStarted> notStarted = new LinkedHashSet<>();
  private final Set<List<String>> told = new HashSet<>();

  AlertOutcomes(
      String integration, AlertCounts counts, RecentAlerts recent, Audit audit, Memories memories) {
    this.integration = integration;
    this.counts = counts;
    this.recent = recent;
    this.audit = audit;
    this.memories = memories;
  }

  AlertAnswer answer() {
    return new AlertAnswer(
        List.copyOf(runs),
        List.copyOf(heldBack),
        notStarted.stream().limit(AlertAnswer.SHOWN).toList(),
        Math.max(0, notStarted.size() - AlertAnswer.SHOWN));
  }

  void run(WantedRun wanted, String id, boolean joined) {
    String state = joined ? "joined" : wanted.proposed() ? "proposed" : "started";
    if (!joined) {
      LOG.info(
          "{} is for the alert {} ({}) of {}",
          id,
          Bounded.line(wanted.alert().name(), 200),
          wanted.alert().severity().word(),
          integration);
      wanted.limited().ifPresent(why -> refused(wanted.runbook(), why));
    }
    note(wanted.alert(), state, wanted.runbook(), wanted.start().target().name(), id, Text.EMPTY);
    runs.add(new AlertAnswer.Run(id, state));
  }

  void heldBack(WantedRun wanted, Breaker breaker) {
    refused(breaker.runbook(), new RunbookException(breaker.error(), breaker.inWords()));
    if (!wanted.alert().repeats()) {
      LOG.info(
          "alert {} of {} is held back and will not come again: {}",
          wanted.alert().name(),
          integration,
          wanted.command());
    }
    note(
        wanted.alert(),
        "held-back-" + breaker.kind().word(),
        breaker.runbook(),
        breaker.target(),
        "",
        Text.literal(wanted.command()));
    heldBack.add(
        new AlertAnswer.HeldBack(
            breaker.runbook(),
            breaker.target(),
            breaker.error().id(),
            breaker.inWords().english(),
            breaker.until(),
            wanted.command()));
  }

  void unstarted(UnstartedAlert one) {
    refused(one.runbook(), one.why());
    note(one.alert(), one.outcome(), one.runbook(), one.target(), "", one.message());
    notStarted.add(one.answer());
    List<String> kind = one.kind(integration);
    if (told.size() < MOST_NOTICES && told.add(kind)) {
      memories.tell(one.notice(), kind);
    }
  }

  void noRun(Alert alert, String outcome) {
    note(alert, outcome, "", "", "", Text.EMPTY);
  }

  void resolved(Alert alert) {
    recent.resolved(alert.identity());
    noRun(alert, "resolved");
  }

  /** Alerts that were not read. */
  void unread(String outcome, int number, Text why) {
    unnamed(outcome, number, why);
    notStarted.add(
        new AlertAnswer.NotStarted("", "", RunbookError.USAGE_WRONG.id(), why.english()));
  }

  /** For whole posts and unread alerts. */
  void unnamed(String outcome, int number, Text why) {
    counts.count(integration, outcome, number);
    recent.add(new AlertEntry.Case(integration, "", "", outcome, "", "", ""), number, why);
  }

  private void refused(String about, RunbookException why) {
    audit.refused("alert", "alert:" + integration, about, why);
  }

  private void note(
      Alert alert, String outcome, String runbook, String target, String run, Text why) {
    counts.count(integration, outcome, 1);
    recent.add(
        new AlertEntry.Case(
            integration, alert.name(), alert.severity().word(), outcome, runbook, target, run),
        1,
        why);
  }
}
