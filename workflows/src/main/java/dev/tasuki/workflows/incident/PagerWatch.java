package dev.tasuki.workflows.incident;

import static dev.tasuki.workflows.handler.InWorkflow.now;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.notice.PageAnswers;
import dev.tasuki.protocol.notice.SentPages;
import dev.tasuki.workflows.incident.state.IncidentMachine;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Polls the pager for acknowledgements while a page sent through it is unacknowledged. */
final class PagerWatch {
  private static final Duration OFTEN = Duration.ofSeconds(20);

  /** A page that has been open for this long is polled less often. */
  private static final Duration OLD = Duration.ofHours(1);

  private static final Duration SELDOM = Duration.ofMinutes(2);

  final Lane lane;
  private final IncidentMachine machine;
  private Instant asked = now();

  PagerWatch(IncidentMachine machine, Runnable changed) {
    this.machine = machine;
    this.lane = new Lane(SELDOM, changed);
  }

  Optional<Instant> next() {
    return machine.paged().stream()
        .filter(_ -> lane.free())
        .map(call ->
            Collections.max(List.of(asked, call.since()))
                .plus(call.since().plus(OLD).isAfter(asked) ? OFTEN : SELDOM))
        .min(Comparator.naturalOrder());
  }

  void serve() {
    if (next().filter(at -> !at.isAfter(now())).isPresent()) {
      asked = now();
      lane.begin(this::ask);
    }
  }

  private boolean ask() {
    IncidentView view = machine.view();
    try {
      PageAnswers answers =
          Workflow.newUntypedActivityStub(IncidentLanes.QUICK)
              .execute(
                  ActivityNames.INCIDENT_PAGES,
                  PageAnswers.class,
                  new SentPages(view.id(), view.opening(), machine.paged()));
      machine.answeredInPager(answers, now());
      return true;
    } catch (ActivityFailure e) {
      IncidentLanes.warn(ActivityNames.INCIDENT_PAGES, e);
      return false;
    }
  }
}
