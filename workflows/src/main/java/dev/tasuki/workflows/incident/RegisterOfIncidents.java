package dev.tasuki.workflows.incident;

import static dev.tasuki.workflows.handler.InWorkflow.allowed;
import static dev.tasuki.workflows.handler.InWorkflow.now;

import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.ListedIncident;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.workflows.incident.state.CommandBounds;
import dev.tasuki.workflows.incident.state.IncidentMachine;
import io.temporal.api.enums.v1.ParentClosePolicy;
import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.failure.ChildWorkflowFailure;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkflowImplementationOptions;
import io.temporal.workflow.ChildWorkflowOptions;
import io.temporal.workflow.ChildWorkflowStub;
import io.temporal.workflow.ContinueAsNewOptions;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowLock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Keeps the register for ever; its history is begun anew when it is long. */
public final class RegisterOfIncidents implements IncidentRegister {
  /**
   * Above this number, the oldest closed incidents are no longer listed. They can still be found by
   * id.
   */
  private static final int LISTED = 2_000;

  private static final int JOINABLE_SHOWN = 100;

  /** A worker of an earlier release ignores the journal's number, also where it is sent one. */
  private static final String NUMBERS_FROM_JOURNAL = "numbers-from-journal";

  private final Verifier verifier;
  private final long longestHistory;
  private final List<ListedIncident> incidents;
  private final WorkflowLock opening = Workflow.newWorkflowLock();
  private int year;
  private int number;

  private RegisterOfIncidents(Listing listing, Verifier verifier, long longestHistory) {
    this.verifier = verifier;
    this.longestHistory = longestHistory;
    incidents = new ArrayList<>(listing.incidents());
    year = listing.year();
    number = listing.number();
  }

  static void register(Worker worker, Verifier verifier, long longestHistory) {
    worker.registerWorkflowImplementationFactory(
        IncidentRegister.class,
        arguments ->
            new RegisterOfIncidents(arguments.get(0, Listing.class), verifier, longestHistory),
        WorkflowImplementationOptions.getDefaultInstance());
  }

  /** Ignores cancellation, which would leave the open incidents unlisted. */
  @Override
  public void keep(Listing sameListing) {
    Workflow.newDetachedCancellationScope(() ->
            Workflow.await(
                () -> LedIncident.isLong(longestHistory) && Workflow.isEveryHandlerFinished()))
        .run();
    Workflow.continueAsNew(ContinueAsNewOptions.newBuilder().setMemo(memo()).build(), list());
  }

  @Override
  public void checkOpen(Signed<IncidentOrigin> signed, IncidentIds.@Nullable Numbered journalled) {
    allowed(() -> {
      IncidentOrigin origin = LedIncident.believed(signed, signed.body().person(), verifier);
      CommandBounds.check(origin.opening(), now());
    });
  }

  @Override
  public String open(Signed<IncidentOrigin> signed, IncidentIds.@Nullable Numbered journalled) {
    String key = keyOf(signed.body());
    opening.lock();
    try {
      if (journalled != null) {
        catchUp(journalled);
      }
      return incidents.stream()
          .filter(one -> one.opening().equals(key))
          .map(ListedIncident::id)
          .findFirst()
          .orElseGet(() -> start(signed.body()));
    } finally {
      opening.unlock();
    }
  }

  /** The journal is ahead after Temporal's database was lost or restored. */
  private void catchUp(IncidentIds.Numbered journalled) {
    int thisYear = now().atZone(ZoneOffset.UTC).getYear();
    if (journalled.year() == thisYear
        && journalled.number() > (thisYear == year ? number : 0)
        && Workflow.getVersion(NUMBERS_FROM_JOURNAL, Workflow.DEFAULT_VERSION, 1)
            != Workflow.DEFAULT_VERSION) {
      year = thisYear;
      number = journalled.number();
    }
  }

  static String keyOf(IncidentOrigin origin) {
    return JournalEntry.shortDigest(origin.person().name() + "\n" + origin.clickId());
  }

  /** A register that was lost and begun anew passes over the numbers that Temporal still has. */
  private String start(IncidentOrigin origin) {
    while (true) {
      String id = nextId(origin);
      if (started(id, origin)) {
        IncidentOpening it = origin.opening();
        if (incidents.stream().noneMatch(one -> one.id().equals(id))) {
          changed(
              new ListedIncident(
                  id,
                  keyOf(origin),
                  it.service(),
                  it.targets(),
                  it.restrictedTo(),
                  it.drill(),
                  it.severity(),
                  IncidentPhase.INVESTIGATING,
                  now(),
                  ""));
        }
        return id;
      }
    }
  }

  private String nextId(IncidentOrigin origin) {
    int thisYear = now().atZone(ZoneOffset.UTC).getYear();
    if (origin.version() >= 1 && !origin.opening().restrictedTo().isEmpty()) {
      return IncidentIds.restricted(thisYear, Workflow.randomUUID().hashCode());
    }
    number = thisYear == year ? number + 1 : 1;
    year = thisYear;
    return IncidentIds.of(year, number);
  }

  private static boolean started(String id, IncidentOrigin origin) {
    ChildWorkflowStub child =
        Workflow.newUntypedChildWorkflowStub(
            IncidentWorkflow.TYPE,
            ChildWorkflowOptions.newBuilder()
                .setWorkflowId(IncidentWorkflow.idOf(id))
                .setWorkflowIdReusePolicy(
                    WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE)
                .setMemo(IncidentWorkflow.memoOf(Optional.of(origin.opening().restrictedTo())))
                .setParentClosePolicy(ParentClosePolicy.PARENT_CLOSE_POLICY_ABANDON)
                .build());
    var _ =
        child
            .executeAsync(Void.class, new IncidentWorkflow.Input(id, origin, Optional.empty()))
            .exceptionally(_ -> null);
    try {
      var _ = child.getExecution().get();
      return true;
    } catch (ChildWorkflowFailure e) {
      if (e.getCause() instanceof WorkflowExecutionAlreadyStarted) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public void changed(ListedIncident incident) {
    incidents.removeIf(one -> one.id().equals(incident.id()));
    incidents.add(incident);
    incidents.sort(
        Comparator.comparing(
                (ListedIncident one) -> one.id().substring(0, one.id().lastIndexOf('-')))
            .thenComparingInt(one -> one.id().length())
            .thenComparing(ListedIncident::id));
    Instant old = now().minus(IncidentMachine.KEPT);
    incidents.removeIf(
        one -> one.phase() == IncidentPhase.CLOSED && one.phaseSince().isBefore(old));
    if (incidents.size() > LISTED) {
      incidents.stream()
          .filter(one -> one.phase() == IncidentPhase.CLOSED)
          .findFirst()
          .ifPresent(incidents::remove);
    }
    Workflow.upsertMemo(memo());
  }

  private Map<String, Object> memo() {
    List<ListedIncident> joinable = incidents.stream().filter(ListedIncident::joinable).toList();
    return Collections.singletonMap(
        JOINABLE,
        new Listing(
            joinable.subList(Math.max(0, joinable.size() - JOINABLE_SHOWN), joinable.size()),
            0,
            0));
  }

  @Override
  public Listing list() {
    return new Listing(incidents, year, number);
  }
}
