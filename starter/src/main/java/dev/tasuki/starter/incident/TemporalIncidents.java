package dev.tasuki.starter.incident;

import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.ListedIncident;
import dev.tasuki.protocol.journal.UsedIds;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.incident.IncidentRegister;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import dev.tasuki.workflows.namespace.IncidentClient;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Incidents in Temporal, with its failures as ours. */
@Singleton
public final class TemporalIncidents {
  private static final Text UNANSWERED = Text.of("no-worker.incidents");
  private static final Text UNCONFIRMED = Text.of("no-worker.incident-order");

  private final IncidentClient client;
  private final TemporalRuns temporal;
  private final UsedIds journalled;

  public TemporalIncidents(WorkflowClient client, TemporalRuns temporal, UsedIds journalled) {
    this.journalled = journalled;
    this.client = new IncidentClient(client);
    this.temporal = temporal;
  }

  /**
   * The group that an incident is restricted to, empty for none. Asks no worker.
   *
   * @return absent if there is no such incident, or the person may not know of it
   */
  public Optional<String> restriction(Person person, String incident) {
    return ofServer(() -> client.describe(IncidentWorkflow.idOf(incident)))
        .map(IncidentClient::restrictedTo)
        .filter(only -> only.isEmpty() || person.groups().contains(only));
  }

  /** As {@link #restriction}, of a run that the person may view. */
  public String restrictionOfRun(String run) {
    return temporal.known(run).restrictedTo();
  }

  public String open(Signed<IncidentOrigin> origin) {
    return temporal.inTime(IncidentRegister.ID, UNCONFIRMED, () -> client.open(origin, journalled));
  }

  public Answer order(Signed<IncidentRecord> order) {
    try {
      return temporal.inTime(
          IncidentWorkflow.idOf(order.body().incident()), UNCONFIRMED, () -> client.order(order));
    } catch (RunbookException e) {
      if (e.error() == RunbookError.QUESTION_CLOSED) {
        throw new RunbookException(RunbookError.INCIDENT_REFUSED, Text.of("incident.closed"), e);
      }
      throw e;
    }
  }

  public IncidentView view(String incident) {
    return ofWorker(() -> client.view(incident));
  }

  /** Oldest first. */
  public List<ListedIncident> listed() {
    return ofWorker(client::listed);
  }

  public Optional<ListedIncident> joinable(String target, String service) {
    return ofServer(() -> client.joinable(target, service));
  }

  private static <T> T ofServer(Supplier<T> call) {
    try {
      return call.get();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, IncidentRegister.ID);
    }
  }

  private static <T> T ofWorker(Supplier<T> call) {
    try {
      return call.get();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofWorker(e, IncidentRegister.ID, UNANSWERED);
    }
  }
}
