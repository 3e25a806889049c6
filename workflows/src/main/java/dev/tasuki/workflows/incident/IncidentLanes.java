package dev.tasuki.workflows.incident;

import static dev.tasuki.workflows.handler.InWorkflow.now;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.ListedIncident;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.incident.IncidentCard;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentPosted;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.handler.InWorkflow;
import dev.tasuki.workflows.incident.state.IncidentMachine;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs all of an incident's activities. Each paging method has its own lane, so a Slack outage
 * delays no other page.
 */
final class IncidentLanes {
  private static final int CARD_ENTRIES = 20;
  private static final Duration SHORT_PAUSE = Duration.ofMinutes(1);
  private static final Duration LONG_PAUSE = Duration.ofMinutes(10);

  /**
   * The initial interval for polling runs that do not report to the incident. It then backs off.
   */
  private static final Duration SOON = Duration.ofSeconds(5);

  private static final Duration WATCHED_AT_LEAST = Duration.ofMinutes(5);

  /** The polling interval for runs that do report, which is only needed to detect termination. */
  private static final Duration SELDOM = Duration.ofHours(1);

  static final ActivityOptions QUICK = once(Duration.ofSeconds(45)).build();
  private static final ActivityOptions SLOW =
      once(Duration.ofMinutes(6))
          .setHeartbeatTimeout(Duration.ofSeconds(30))
          // A mail or phone call cannot be looked up. Only the heartbeat details tell the next
          // attempt that it was sent.
          .setRetryOptions(
              RetryOptions.newBuilder()
                  .setMaximumAttempts(8)
                  .setMaximumInterval(SHORT_PAUSE)
                  .setInitialInterval(SOON)
                  .build())
          .build();

  private final IncidentMachine machine;
  private final IncidentOrigin origin;
  private final SortedMap<PagingMethod, Lane> ways = new TreeMap<>();
  private final Lane journal;
  private final Lane register;
  private final Lane runs;
  private final PagerWatch pages;
  private Optional<IncidentView> carded = Optional.empty();
  private Optional<ListedIncident> listed = Optional.empty();
  private List<String> watched = List.of();
  private Duration betweenLooks = SOON;
  private Instant looked = now();

  IncidentLanes(IncidentMachine machine, IncidentOrigin origin, Runnable changed) {
    this.machine = machine;
    this.origin = origin;
    for (PagingMethod way : PagingMethod.values()) {
      ways.put(way, new Lane(SHORT_PAUSE, changed));
    }
    journal = new Lane(LONG_PAUSE, changed);
    register = new Lane(LONG_PAUSE, changed);
    runs = new Lane(LONG_PAUSE, changed);
    pages = new PagerWatch(machine, changed);
  }

  private static ActivityOptions.Builder once(Duration longest) {
    return ActivityOptions.newBuilder()
        .setStartToCloseTimeout(longest)
        .setRetryOptions(RetryOptions.newBuilder().setMaximumAttempts(1).build());
  }

  private Stream<Lane> all() {
    return Stream.concat(ways.values().stream(), Stream.of(journal, register, runs, pages.lane));
  }

  boolean idle() {
    return all().noneMatch(Lane::busy);
  }

  /** When something is to be begun by time. */
  Optional<Instant> next() {
    return Stream.concat(
            all().map(Lane::rests), Stream.of(nextLook().filter(_ -> runs.free()), pages.next()))
        .flatMap(Optional::stream)
        .min(Comparator.naturalOrder());
  }

  /** Begins what is due. */
  void serve() {
    IncidentView view = machine.view().brief(CARD_ENTRIES);
    ways.forEach((way, lane) -> {
      Optional<IncidentNotice> notice = machine.unsent(way);
      if (lane.free() && way == PagingMethod.SLACK && origin.announce()) {
        if (notice.isPresent() || !carded.equals(Optional.of(view))) {
          lane.begin(this::slack);
        }
      } else if (lane.free() && notice.isPresent()) {
        lane.begin(() -> deliver(notice.get()));
      }
    });
    if (journal.free() && !machine.unjournalled().isEmpty()) {
      journal.begin(() -> journal(view.id()));
    }
    ListedIncident entry = listed(view);
    if (register.free() && !listed.equals(Optional.of(entry))) {
      listed = Optional.of(entry);
      register.begin(() -> {
        InWorkflow.tell(IncidentRegister.ID, IncidentRegister.CHANGED, entry);
        return true;
      });
    }
    if (!watched.containsAll(machine.watched())) {
      betweenLooks = Duration.ZERO;
    }
    watched = machine.watched();
    if (runs.free() && nextLook().filter(at -> !at.isAfter(now())).isPresent()) {
      runs.begin(this::look);
    }
    pages.serve();
  }

  /** Only what wakes responders. */
  void serveCalls() {
    Lane pager = Objects.requireNonNull(ways.get(PagingMethod.PAGER));
    machine
        .unsent(PagingMethod.PAGER)
        .filter(_ -> pager.free())
        .ifPresent(notice -> pager.begin(() -> deliver(notice)));
  }

  private ListedIncident listed(IncidentView view) {
    IncidentOpening it = view.opening();
    return new ListedIncident(
        view.id(),
        RegisterOfIncidents.keyOf(origin),
        it.service(),
        it.targets(),
        it.restrictedTo(),
        it.drill(),
        view.severity(),
        view.phase(),
        view.phaseSince(),
        view.channel());
  }

  /** The card before a notice, so that there is a channel; a card that fails holds up no notice. */
  private boolean slack() {
    IncidentView view = machine.view().brief(CARD_ENTRIES);
    boolean well = carded.equals(Optional.of(view)) || card(view);
    Optional<IncidentNotice> notice = machine.unsent(PagingMethod.SLACK);
    return (notice.isEmpty() || deliver(notice.get())) && well;
  }

  private boolean card(IncidentView view) {
    try {
      machine.posted(
          Workflow.newUntypedActivityStub(QUICK)
              .execute(
                  ActivityNames.INCIDENT_CARD,
                  IncidentPosted.class,
                  new IncidentCard(view, machine.messages())));
    } catch (ActivityFailure e) {
      if (refusal(e).isEmpty()) {
        return false;
      }
      // It is tried again with the next change.
      warn(ActivityNames.INCIDENT_CARD, e);
    }
    carded = Optional.of(view);
    return true;
  }

  private boolean deliver(IncidentNotice notice) {
    boolean slow = notice.way() == PagingMethod.PHONE || notice.way() == PagingMethod.MAIL;
    IncidentTold told;
    try {
      told =
          Workflow.newUntypedActivityStub(slow ? SLOW : QUICK)
              .execute(
                  ActivityNames.INCIDENT_NOTICE,
                  IncidentTold.class,
                  new IncidentDelivery(machine.view().brief(0), notice, machine.messages()));
    } catch (ActivityFailure e) {
      if (refusal(e).isEmpty() && !slow) {
        return false;
      }
      // A replay must write the log that a signed report has the digest of.
      String english = refusal(e).orElse("no answer in time");
      Text why =
          origin.version() < IncidentOrigin.KEYED_FAILURES
              ? Text.unkeyed(english)
              : text(e).withEnglish(english);
      told = new IncidentTold(List.of(), List.of(why), Optional.empty());
    }
    machine.told(notice, told, now());
    return !told.again();
  }

  private static Text text(ActivityFailure failure) {
    return refusal(failure).isPresent() && failure.getCause() instanceof ApplicationFailure it
        ? Text.join(" ", it.getType(), InWorkflow.message(it))
        : Text.of("failure.timeout");
  }

  /** The message of a permanent rejection; empty if a retry may succeed. */
  private static Optional<String> refusal(ActivityFailure failure) {
    if (failure.getCause() instanceof ApplicationFailure it) {
      return RunbookError.byId(it.getType())
          .filter(error -> !error.category().passing() && error.category().definite())
          .map(error -> error.id() + " " + it.getOriginalMessage());
    }
    return Optional.empty();
  }

  /** Without the failure's words, which may be those of a restricted incident. */
  static void warn(String activity, ActivityFailure failure) {
    Workflow.getLogger(IncidentLanes.class)
        .warn(
            "{} failed: {}",
            activity,
            failure.getCause() instanceof ApplicationFailure it
                ? it.getType()
                : failure.getRetryState());
  }

  private boolean journal(String id) {
    List<IncidentEntry> entries = machine.unjournalled();
    try {
      Workflow.newActivityStub(IncidentActivities.class, QUICK)
          .journal(
              new IncidentActivities.Entries(
                  id, !origin.opening().restrictedTo().isEmpty(), entries));
    } catch (ActivityFailure e) {
      warn(IncidentActivities.JOURNAL, e);
      return false;
    }
    machine.journalled(entries.getLast());
    return true;
  }

  private Optional<Instant> nextLook() {
    return machine.openRuns().isEmpty()
        ? Optional.empty()
        : Optional.of(looked.plus(watched.isEmpty() ? SELDOM : betweenLooks));
  }

  /** Where the check fails, the runs count as they were last known. */
  void lookAtRunsNow() {
    if (!machine.openRuns().isEmpty()) {
      var _ = look();
    }
  }

  private boolean look() {
    List<IncidentRun> open = machine.openRuns();
    int before = machine.revision();
    looked = now();
    IncidentActivities.Seen seen;
    try {
      seen =
          Workflow.newActivityStub(IncidentActivities.class, QUICK)
              .look(
                  new IncidentActivities.Wanted(
                      open.stream().map(IncidentRun::id).toList(),
                      machine.watched(),
                      origin.opening().restrictedTo()));
    } catch (ActivityFailure e) {
      warn(IncidentActivities.LOOK, e);
      return false;
    }
    for (IncidentRun run : open) {
      Optional<IncidentRun> now =
          seen.runs().stream().filter(it -> it.id().equals(run.id())).findFirst();
      if (now.isPresent() || seen.gone().contains(run.id())) {
        machine.looked(run, now, now());
      }
    }
    betweenLooks =
        machine.revision() > before || betweenLooks.isZero()
            ? SOON
            : Collections.min(List.of(betweenLooks.multipliedBy(2), WATCHED_AT_LEAST));
    return true;
  }
}
