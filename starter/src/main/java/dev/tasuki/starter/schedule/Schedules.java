package dev.tasuki.starter.schedule;

import dev.tasuki.configuration.ReadinessSettings;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.ScheduleSummary.State;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.standing.StandingForecasts;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.api.schedule.v1.Schedule;
import io.temporal.api.workflowservice.v1.DescribeScheduleResponse;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows schedules to users, who pause and resume them. */
@Singleton
public final class Schedules {
  private final WantedSchedules wanted;
  private final TemporalSchedules temporal;
  private final ScheduleJournal pauses;
  private final ScheduleLogs logs;
  private final StandingForecasts forecasts;
  private final TargetLookup targets;
  private final Allowances allowances;
  private final Journal journal;
  private final Audit audit;
  private final Clock clock;

  Schedules(
      WantedSchedules wanted,
      TemporalSchedules temporal,
      ScheduleJournal pauses,
      ScheduleLogs logs,
      StandingForecasts forecasts,
      TasukiConfiguration configuration,
      Allowances allowances,
      Journal journal,
      Audit audit,
      Clock clock) {
    this.wanted = wanted;
    this.temporal = temporal;
    this.pauses = pauses;
    this.logs = logs;
    this.forecasts = forecasts;
    this.targets = new TargetLookup(configuration);
    this.allowances = allowances;
    this.journal = journal;
    this.audit = audit;
    this.clock = clock;
  }

  /** Those whose runs the person may view. */
  public List<ScheduleSummary> list(Person person) {
    return summaries(visibleTo(person));
  }

  /** Those of them that start this runbook. */
  public List<ScheduleSummary> list(Person person, String runbook) {
    return summaries(visibleTo(person).filter(one -> one.runbook().equals(runbook)));
  }

  /** Those of them that belong in the inbox. A healthy one costs no query of its schedule. */
  public List<ScheduleSummary> needingAttention(Person person) {
    ScheduleOutlooks outlooks = outlooks();
    return visibleTo(person)
        .filter(one -> one.refusal().isPresent() || isUnhealthy(one, logs.of(one), outlooks))
        .map(one -> summary(one, outlooks))
        .filter(ScheduleSummary::needsAttention)
        .toList();
  }

  /** Which schedules of these runbooks a reload has left paused, for whoever has asked for it. */
  public List<Text> afterChangeOf(List<String> runbooks, Person person) {
    List<WantedSchedule> changed =
        visibleTo(person).filter(one -> runbooks.contains(one.runbook())).toList();
    if (changed.isEmpty()) {
      return List.of();
    }
    try {
      Map<String, String> notes =
          temporal.pauses(wanted.all(), wanted::isLeftOut, pauses.read(), clock.instant());
      return changed.stream()
          .filter(one -> notes.containsKey(one.id()))
          .map(one ->
              Text.of(
                  "scheduled.reload.paused",
                  one.name(),
                  Bounded.line(notes.getOrDefault(one.id(), ""), 500)))
          .toList();
    } catch (RunbookException e) {
      return List.of(Text.of("scheduled.reload.unknown", e.text()));
    }
  }

  private static boolean isUnhealthy(
      WantedSchedule one, ScheduleLog log, ScheduleOutlooks outlooks) {
    return log.problems().latest().isPresent()
        || outlooks.of(one, log).filter(ScheduleSummary.Outlook::needsAttention).isPresent();
  }

  private ScheduleOutlooks outlooks() {
    return new ScheduleOutlooks(forecasts.ofStarts(), clock.instant());
  }

  private List<ScheduleSummary> summaries(Stream<WantedSchedule> schedules) {
    ScheduleOutlooks outlooks = outlooks();
    return schedules.map(one -> summary(one, outlooks)).toList();
  }

  private Stream<WantedSchedule> visibleTo(Person person) {
    return wanted.all().values().stream()
        .filter(one -> allowances.mayView(person, one.runbook(), target(one)));
  }

  private Target target(WantedSchedule schedule) {
    return targets.find(schedule.target()).orElseGet(Target::none);
  }

  private ScheduleSummary summary(WantedSchedule one, ScheduleOutlooks outlooks) {
    Instant now = clock.instant();
    DescribeScheduleResponse there = temporal.describeOrEmpty(one.id());
    ScheduleLog log = logs.of(one);
    Optional<RunbookException> refusal = one.refusal();
    Optional<String> recorded = Optional.empty();
    try {
      recorded = pauses.read().noteOf(one.id());
    } catch (RunbookException unread) {
      refusal = refusal.or(() -> Optional.of(unread));
    }
    State state =
        refusal.isPresent()
            ? State.REFUSED
            : state(one, there.getSchedule(), recorded.isPresent(), now);
    String paused =
        state == State.PAUSED ? recorded.orElse(there.getSchedule().getState().getNotes()) : "";
    Text pause =
        paused.equals(ScheduleSpecs.PAUSED_IN_RUNBOOK)
            ? Text.of("schedule.in-runbook")
            : Text.literal(paused);
    Text note = Bounded.line(refusal.map(RunbookException::text).orElse(pause), 500);
    return new ScheduleSummary(
        one.name(),
        one.runbook(),
        one.target(),
        one.start(),
        one.when().cron(),
        one.when().zone(),
        state,
        note,
        one.times().next(now).filter(_ -> state == State.ACTIVE),
        there.getInfo().getOverlapSkipped(),
        there.getInfo().getMissedCatchupWindow(),
        log.results(),
        log.lastSuccess(),
        log.problems().latest(),
        log.problems().starts(),
        one.isPaused(there) || recorded.isPresent() ? Optional.empty() : outlooks.of(one, log));
  }

  private static State state(
      WantedSchedule one, Schedule is, boolean pausedInJournal, Instant now) {
    if (pausedInJournal) {
      return State.PAUSED;
    }
    if (!ScheduleSpecs.differences(is, ScheduleSpecs.of(one, is.getState(), now)).isEmpty()) {
      return State.PENDING;
    }
    return is.getState().getPaused() ? State.PAUSED : State.ACTIVE;
  }

  /**
   * Pauses or resumes one, for whoever may execute its runbook there.
   *
   * @throws RunbookException {@code NOT_ALLOWED}, {@code SWITCH_REFUSED}, and {@code
   *     JOURNAL_UNREACHABLE} for a resume
   */
  public Answer pause(Person person, ScheduleRequest request) {
    try {
      WantedSchedule one =
          Optional.ofNullable(wanted.all().get(WantedSchedule.PREFIX + request.id()))
              .orElseThrow(() -> unknown(request.id()));
      allowances.check(
          person,
          Verb.EXECUTE,
          one.runbook().isEmpty() ? ReadinessSettings.REQUESTER : one.runbook(),
          target(one));
      if (one.when().paused() && !request.paused()) {
        throw new RunbookException(RunbookError.SWITCH_REFUSED, Text.of("schedule.stays-paused"));
      }
      String reason = Bounded.whole("reason", request.reason(), 400);
      if (!request.paused() && request.seen().isPresent()) {
        String note =
            pauses
                .read()
                .noteOf(one.id())
                .map(it -> Bounded.line(it, 500))
                .orElseGet(() -> summary(one, outlooks()).noteText().english());
        if (!note.isEmpty() && !note.equals(request.seen().get())) {
          throw new RunbookException(
              RunbookError.QUESTION_CHANGED, Text.of("pause.not-as-seen", note));
        }
      }
      JournalEntry word =
          JournalEntry.of(
                  RecordedPauses.KIND,
                  clock.instant(),
                  person.name(),
                  request.paused() ? RecordedPauses.PAUSE : RecordedPauses.RESUME,
                  Map.of("schedule", one.id(), "reason", reason))
              .about("", one.runbook(), one.target(), "");
      if (request.paused()) {
        // A member can pause while the journal is away.
        journal.keep(word);
      } else {
        journal.append(word);
      }
      temporal.pause(one.id(), request.paused(), RecordedPauses.note(word));
      return new Answer(
          true, request.paused() ? Text.of("schedule.paused") : Text.of("schedule.resumed"));
    } catch (RunbookException e) {
      audit.refused("schedule", person.name(), request.id(), e);
      throw e;
    }
  }

  static RunbookException unknown(String id) {
    return new RunbookException(
        RunbookError.SWITCH_REFUSED, Text.of("schedule.unknown", Bounded.line(id, 200)));
  }
}
