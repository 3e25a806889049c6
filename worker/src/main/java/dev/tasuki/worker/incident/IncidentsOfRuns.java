package dev.tasuki.worker.incident;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.ListedIncident;
import dev.tasuki.incidents.model.WantedDiagnoses;
import dev.tasuki.protocol.incident.IncidentAccess;
import dev.tasuki.protocol.journal.UsedIds;
import dev.tasuki.protocol.policy.IncidentNames;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import dev.tasuki.workflows.namespace.IncidentClient;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.grpc.Context;
import io.temporal.client.WorkflowClient;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What handlers say to incidents, through Temporal. */
public final class IncidentsOfRuns implements IncidentAccess {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final Pattern REFUSAL = Pattern.compile("(TSK[0-9]{3}): (.*)", Pattern.DOTALL);

  private final IncidentClient incidents;
  private final IncidentNames names;
  private final UsedIds journalled;
  private final InstantSource clock;
  private final ScheduledExecutorService deadlines;

  public IncidentsOfRuns(
      WorkflowClient client,
      TasukiConfiguration configuration,
      UsedIds journalled,
      InstantSource clock,
      ScheduledExecutorService deadlines) {
    this.incidents = new IncidentClient(client);
    this.names = new IncidentNames(configuration);
    this.journalled = journalled;
    this.clock = clock;
    this.deadlines = deadlines;
  }

  @Override
  public String open(RunReference run, IncidentOpening opening, String key) {
    IncidentOrigin origin =
        names.origin(
            opening, IncidentRecord.ofRun(run.workflowId()), click(run, key), clock.instant());
    return asked(() -> incidents.open(Signed.unsigned(origin), journalled));
  }

  @Override
  public Answer order(RunReference run, String incident, IncidentCommand command, String key) {
    IncidentView view = view(run, incident);
    names.check(command, view.opening().restrictedTo(), clock.instant());
    IncidentRecord order =
        new IncidentRecord(
            view.id(),
            command,
            IncidentRecord.ofRun(run.workflowId()),
            click(run, key),
            clock.instant());
    return asked(() -> incidents.order(Signed.unsigned(order)));
  }

  @Override
  public void diagnose(
      RunReference run, String incident, List<String> candidates, List<String> known, String key) {
    WantedDiagnoses wanted =
        new WantedDiagnoses(run.workflowId(), view(run, incident).id(), candidates, known);
    var _ = asked(() -> incidents.diagnose(wanted, Json.digest(click(run, key))));
  }

  /**
   * Uses the first run id, because a workflow id can be reused after Temporal has deleted its run.
   */
  private static String click(RunReference run, String key) {
    return run.firstRunId() + " " + key;
  }

  @Override
  public IncidentView view(RunReference run, String incident) {
    IncidentView view = find(incident).orElseThrow(() -> IncidentIds.unknown(incident));
    String only = view.opening().restrictedTo();
    boolean belongs =
        only.isEmpty()
            || view.openedBy().equals(IncidentRecord.ofRun(run.workflowId()).name())
            || asked(() -> incidents.describe(run.workflowId()))
                .map(IncidentClient::restrictedTo)
                .filter(only::equals)
                .isPresent();
    if (!belongs) {
      throw IncidentIds.unknown(incident);
    }
    return view;
  }

  private Optional<IncidentView> find(String incident) {
    return IncidentIds.whole(incident)
        .flatMap(id ->
            asked(
                () -> incidents.describe(IncidentWorkflow.idOf(id)).map(_ -> incidents.view(id))));
  }

  @Override
  public Optional<String> openFor(RunReference run, String target, String service) {
    return asked(() -> incidents.joinable(target, service)).map(ListedIncident::id);
  }

  @Override
  public String channel(String incident) {
    return find(incident).map(IncidentView::channel).orElse("");
  }

  /** The present one; empty for an incident that Temporal no longer has. */
  Optional<String> severity(String incident) {
    return find(incident).map(view -> view.severity().word());
  }

  /** The incident that a run was started in. */
  Optional<String> incidentOf(String run) {
    return asked(() ->
        incidents
            .describe(run)
            .map(it -> it.<String>getMemo(RunMemo.INCIDENT, String.class, String.class)));
  }

  private <T> T asked(Supplier<T> call) {
    try (Context.CancellableContext bounded =
        Context.current()
            .withDeadlineAfter(PATIENCE.toMillis(), TimeUnit.MILLISECONDS, deadlines)) {
      Context before = bounded.attach();
      try {
        return call.get();
      } catch (RuntimeException e) {
        throw failure(e);
      } finally {
        bounded.detach(before);
      }
    }
  }

  private static RunbookException failure(RuntimeException failure) {
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof RunbookException ours) {
        return ours;
      }
      if (at instanceof ApplicationFailure refused) {
        // Only the message of a validator's failure arrives as it was.
        Matcher said = REFUSAL.matcher(refused.getOriginalMessage());
        Optional<RunbookError> code =
            said.matches() ? RunbookError.byId(said.group(1)) : Optional.empty();
        if (code.isPresent()) {
          Text sent =
              refused.getDetails().getSize() == 0
                  ? Text.EMPTY
                  : refused.getDetails().get(Text.class);
          return new RunbookException(code.get(), sent.withEnglish(said.group(2)));
        }
      }
    }
    return new RunbookException(
        RunbookError.TARGET_TRANSIENT, Text.of("incident.timeout"), failure);
  }
}
