package dev.tasuki.workflows.incident;

import static dev.tasuki.workflows.incident.state.SimulatedIncident.HANAKO;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentPosted;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.protocol.journal.UsedIds;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.incident.state.SimulatedIncident;
import dev.tasuki.workflows.namespace.IncidentClient;
import dev.tasuki.workflows.run.Histories;
import dev.tasuki.workflows.run.InProcessTemporal;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.activity.Activity;
import io.temporal.activity.DynamicActivity;
import io.temporal.common.converter.EncodedValues;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Japan's deadlines in the workflow, also of incidents that were opened with elapsed time. */
final class LegalDeadlinesTest {
  private static final SigningKeys KEYS = SigningKeys.make("starter-1");
  private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");

  @AutoClose private final TestWorkflowEnvironment temporal = InProcessTemporal.create();
  private final IncidentClient incidents = new IncidentClient(temporal.getWorkflowClient());
  private final Worker worker =
      temporal.newWorker(
          TaskQueues.DEFAULT,
          WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(30_000).build());
  private final List<IncidentNotice> told = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() {
    LedIncident.register(worker, KEYS.verifier(), LedIncident.LONGEST_HISTORY);
    DynamicActivity people = this::answer;
    worker.registerActivitiesImplementations(people);
    temporal.start();
  }

  private Object answer(EncodedValues arguments) {
    if (Activity.getExecutionContext()
        .getInfo()
        .getActivityType()
        .equals(ActivityNames.INCIDENT_NOTICE)) {
      IncidentNotice notice = arguments.get(0, IncidentDelivery.class).notice();
      told.add(notice);
      return new IncidentTold(notice.to(), List.of(), Optional.empty());
    }
    return new IncidentPosted("C1", new TreeMap<>());
  }

  private String open(int version) {
    ObjectNode origin =
        Json.mapper()
            .valueToTree(
                SimulatedIncident.origin(
                    HANAKO, SimulatedIncident.opening(IncidentSeverity.SEV4, ""), "open"));
    origin.put("version", version);
    if (version < IncidentOrigin.CALENDAR_DAYS) {
      origin
          .at("/rules/reporting")
          .forEach(notification -> ((ObjectNode) notification).remove("calendar"));
    }
    return incidents.open(
        KEYS.signer().sign(Json.read(origin.toString(), IncidentOrigin.class)), UsedIds.NONE);
  }

  private void say(String id, IncidentCommand command) {
    temporal.sleep(Duration.ofSeconds(1));
    var _ =
        incidents.order(
            KEYS.signer()
                .sign(
                    new IncidentRecord(id, command, HANAKO, Json.digest(command), Instant.EPOCH)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, IncidentOrigin.VERSION})
  void theFinalReportIsDueAndRemindedOnDayThirtyCountedFromTheDayOfKnowing(int version)
      throws Exception {
    String id = open(version);
    LocalDate dayOne =
        LocalDate.ofInstant(Instant.ofEpochMilli(temporal.currentTimeMillis()), TOKYO).minusDays(1);
    Instant known = dayOne.atTime(0, 30).atZone(TOKYO).toInstant();
    say(id, new IncidentCommand.SetPhase(IncidentPhase.RESOLVED, ""));
    say(id, new IncidentCommand.Aware("personal-data", Optional.of(known), ""));
    say(id, new IncidentCommand.Reported("appi-prompt", "receipt 1"));
    say(id, new IncidentCommand.Reported("appi-persons", "mail 2"));
    temporal.sleep(Duration.ofDays(30));

    LocalDate last = dayOne.plusDays(29);
    Instant end = last.atTime(23, 59, 59).atZone(TOKYO).toInstant();
    assertThat(incidents.view(id).duties())
        .extracting(IncidentView.NotificationClock::deadline)
        .containsExactly(end.minus(Duration.ofDays(27)), end.minus(Duration.ofDays(25)), end);
    List<IncidentNotice> reminders =
        told.stream()
            .filter(it -> it.way() == PagingMethod.MAIL && it.subject().equals("appi-final"))
            .toList();
    assertThat(reminders).extracting(IncidentNotice::due).containsOnly(Optional.of(end));
    assertThat(reminders)
        .extracting(it -> it.at().atZone(TOKYO))
        .filteredOn(at -> at.toLocalDate().equals(last))
        .first()
        .satisfies(at -> assertThat(at.getHour()).isEqualTo(9));
    worker.replayWorkflowExecution(
        temporal.getWorkflowClient().fetchHistory(IncidentWorkflow.idOf(id)));
  }

  @Test
  void aHistoryWhoseRemindersWentByElapsedTimeReplays() throws Exception {
    worker.replayWorkflowExecution(
        new Histories(
                Path.of(
                    System.getProperty("basedir", "."), "src/test/resources/incident-histories"))
            .read("elapsed-days.version-1"));
  }
}
