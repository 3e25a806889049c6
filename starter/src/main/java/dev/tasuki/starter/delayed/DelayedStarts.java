package dev.tasuki.starter.delayed;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.protocol.api.DelayedStartRequest;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.client.ClientStarts;
import dev.tasuki.starter.run.RunIds;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Takes, lists and cancels the starts that users request for a later time. */
@Singleton
public final class DelayedStarts {
  private static final Duration FURTHEST = Duration.ofDays(366);
  private static final Duration ENDED_ARE_LISTED = Duration.ofDays(7);
  private static final Pattern ID = Pattern.compile("[a-z2-7]{10}");

  private final TasukiConfiguration configuration;
  private final Runs runs;
  private final ClientStarts clients;
  private final TemporalDelays temporal;
  private final Allowances allowances;
  private final Signer signer;
  private final Journal journal;
  private final Audit audit;
  private final Clock clock;

  DelayedStarts(
      TasukiConfiguration configuration,
      Runs runs,
      ClientStarts clients,
      TemporalDelays temporal,
      Allowances allowances,
      Signer signer,
      Journal journal,
      Audit audit,
      Clock clock) {
    this.configuration = configuration;
    this.runs = runs;
    this.clients = clients;
    this.temporal = temporal;
    this.allowances = allowances;
    this.signer = signer;
    this.journal = journal;
    this.audit = audit;
    this.clock = clock;
  }

  /** Refuses, with {@code USAGE_WRONG}, a time for which no start can be requested. */
  public static void checkTime(Instant at, Instant now) {
    if (!at.isAfter(now)) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("delayed.past", at));
    }
    if (at.isAfter(now.plus(FURTHEST))) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("delayed.too-far", at));
    }
  }

  /**
   * Takes a request that would be accepted now. It is checked again when its time has come.
   *
   * @param requestId sent again by the same person, it is the same delayed start
   * @throws RunbookException as {@link Runs#start(Person, StartRequest, Optional)}
   */
  public DelayedStart add(Person person, DelayedStartRequest request, Optional<String> requestId) {
    try {
      return add(
          person.name(),
          request,
          "delayed " + requestId.orElseGet(() -> UUID.randomUUID().toString()));
    } catch (RunbookException e) {
      audit.refused("start", person.name(), request.start().runbook(), e);
      throw e;
    }
  }

  private DelayedStart add(String requester, DelayedStartRequest request, String key) {
    // Groups that only Slack knows of cannot be looked up later, so they do not count now either.
    Person person =
        new Person(requester, configuration.people().groupsOf(requester, clock.instant()));
    RunStart allowed = runs.allowed(person, request.start(), Optional.of(key));
    if (Allowances.isClient(person)) {
      clients.checkNamedTargets(person, request.start());
    }
    if (allowed.occasion().flatMap(Occasion::restrictedTo).isPresent()) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("delayed.restricted"));
    }
    DelayedStart wanted = waiting(allowed, request.at());
    Optional<DelayedStart> earlier = temporal.find(wanted.id());
    if (earlier.isPresent()) {
      return same(earlier.get(), wanted);
    }
    checkTime(request.at(), clock.instant());
    if (temporal.countWaiting() >= TemporalDelays.MOST) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("delayed.too-many", TemporalDelays.MOST));
    }
    StartRequest pinned =
        request
            .start()
            .confirmed(
                Optional.of(allowed.target().name()).filter(it -> !it.equals(Target.none().name())),
                allowed.runbook().pin().digest());
    DelayedStartRecord order =
        new DelayedStartRecord(
            wanted.run(), requester, clock.instant(), wanted.at(), key, Json.write(pinned));
    runs.keepFiles(allowed);
    if (temporal.add(wanted, signer.sign(order))) {
      record(requester, "start --at " + wanted.at(), wanted);
      return wanted;
    }
    return same(temporal.find(wanted.id()).orElseThrow(() -> unknown(wanted.id())), wanted);
  }

  private static DelayedStart waiting(RunStart start, Instant at) {
    return new DelayedStart(
        RunIds.hashOf(start.id()).orElseThrow(),
        start.id(),
        start.runbook().definition().id(),
        start.target(),
        start.mode().word(),
        start.runbook().parameters(start.parameters()),
        start.reason(),
        start.requester().name(),
        at,
        DelayedStart.State.WAITING,
        Text.EMPTY);
  }

  private static DelayedStart same(DelayedStart earlier, DelayedStart wanted) {
    if (!earlier.at().equals(wanted.at())
        || !earlier.mode().equals(wanted.mode())
        || !Json.write(earlier.parameters()).equals(Json.write(wanted.parameters()))) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID, Text.of("delayed.other-request", earlier.id()));
    }
    return earlier;
  }

  /**
   * Those that the person may view: the waiting ones by their time, then last week's, latest first.
   */
  public List<DelayedStart> list(Person person) {
    List<DelayedStart> visible =
        temporal.list(clock.instant().minus(ENDED_ARE_LISTED)).stream()
            .filter(start -> mayView(person, start))
            .sorted(Comparator.comparing(DelayedStart::at))
            .toList();
    return Stream.concat(
            visible.stream().filter(DelayedStarts::waits),
            visible.reversed().stream().filter(start -> !waits(start)))
        .toList();
  }

  private static boolean waits(DelayedStart start) {
    return start.state() == DelayedStart.State.WAITING;
  }

  private boolean mayView(Person person, DelayedStart start) {
    return start.requester().equals(person.name())
        || allowances.mayView(person, start.runbook(), start.target());
  }

  /** Its requester may, and whoever could abort its run. */
  public boolean mayCancel(Person person, DelayedStart start) {
    Target target = start.target();
    return start.requester().equals(person.name())
        || allowances.mayCommand(
            person, start.runbook(), target.name(), target.environment(), start.mode());
  }

  /**
   * Returns only once it is certain that the run will not start.
   *
   * @param id of the delayed start, or of its run
   * @throws RunbookException {@code RUN_UNKNOWN}, {@code NOT_ALLOWED}, {@code QUESTION_CLOSED},
   *     {@code NO_WORKER}
   */
  public Answer cancel(Person person, String id) {
    try {
      DelayedStart start =
          Optional.of(RunIds.hashOf(id).orElse(id))
              .filter(ID.asMatchPredicate())
              .flatMap(temporal::find)
              .filter(found -> mayView(person, found))
              .orElseThrow(() -> unknown(id));
      if (!mayCancel(person, start)) {
        throw new RunbookException(
            RunbookError.NOT_ALLOWED,
            Text.of("delayed.may-not-cancel", person.name(), start.requester()));
      }
      DelayedStart.State end =
          waits(start) ? temporal.cancel(start.id(), person.name()).state() : start.state();
      if (end == DelayedStart.State.STARTED) {
        throw new RunbookException(
            RunbookError.QUESTION_CLOSED, Text.of("delayed.too-late", start.run()));
      }
      boolean counted = waits(start) && end == DelayedStart.State.CANCELLED;
      if (counted) {
        record(person.name(), "delayed cancel " + start.id(), start);
      }
      return new Answer(counted, Text.of("delayed.will-not-start", start.id(), start.runbook()));
    } catch (RunbookException e) {
      audit.refused("command", person.name(), "delayed cancel", e);
      throw e;
    }
  }

  /** The entry is about no run: an id that the journal has and Temporal lacks counts as lost. */
  private void record(String person, String command, DelayedStart start) {
    journal.keep(
        JournalEntry.of(
                "command", clock.instant(), person, command, Map.of("delayedStart", start.id()))
            .about("", start.runbook(), start.target().name(), ""));
  }

  private static RunbookException unknown(String id) {
    return new RunbookException(
        RunbookError.RUN_UNKNOWN, Text.of("delayed.unknown", Bounded.line(id, 100)));
  }
}
