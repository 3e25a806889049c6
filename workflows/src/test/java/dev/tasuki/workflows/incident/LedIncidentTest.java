package dev.tasuki.workflows.incident;

import static dev.tasuki.workflows.incident.state.SimulatedIncident.CHIE;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.HANAKO;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.RUN;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.TARO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentView.OpenCall;
import dev.tasuki.incidents.model.ListedIncident;
import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentPosted;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.protocol.journal.UsedIds;
import dev.tasuki.protocol.notice.PageAnswers;
import dev.tasuki.protocol.notice.SentPages;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.incident.state.IncidentMachine;
import dev.tasuki.workflows.incident.state.SimulatedIncident;
import dev.tasuki.workflows.namespace.IncidentClient;
import dev.tasuki.workflows.run.Histories;
import dev.tasuki.workflows.run.InProcessTemporal;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.activity.Activity;
import io.temporal.activity.DynamicActivity;
import io.temporal.common.converter.EncodedValues;
import io.temporal.failure.ApplicationFailure;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The workflows on a server that skips time. Their histories are begun anew very often. */
final class LedIncidentTest {
  private static final SigningKeys KEYS = SigningKeys.make("starter-1");
  private static final int SHORT_HISTORY = 120;

  @AutoClose private final TestWorkflowEnvironment temporal = InProcessTemporal.create();
  private final IncidentClient incidents = new IncidentClient(temporal.getWorkflowClient());
  private final Worker worker =
      temporal.newWorker(
          TaskQueues.DEFAULT,
          WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(30_000).build());
  private final List<IncidentNotice> told = new CopyOnWriteArrayList<>();
  private final List<IncidentEntry> journalled = new CopyOnWriteArrayList<>();
  private final List<String> executions = new CopyOnWriteArrayList<>();
  private final List<String> gone = new CopyOnWriteArrayList<>();
  private final AtomicInteger pagerFailures = new AtomicInteger();
  private final AtomicInteger lastInJournal = new AtomicInteger();
  private final UsedIds journal =
      new UsedIds() {
        @Override
        public Use ofRun(String id) {
          return Use.UNUSED;
        }

        @Override
        public int lastIncident(int year) {
          return lastInJournal.get();
        }
      };
  private volatile boolean pagerRefuses;
  private int clicks;

  @BeforeEach
  void start() {
    LedIncident.register(worker, KEYS.verifier(), SHORT_HISTORY);
    worker.registerActivitiesImplementations(new People(), new Chores());
    temporal.start();
  }

  private String open(Person opener, IncidentSeverity severity, String restrictedTo, String click) {
    IncidentOrigin origin =
        SimulatedIncident.origin(opener, SimulatedIncident.opening(severity, restrictedTo), click);
    return incidents.open(
        opener.equals(RUN) ? Signed.unsigned(origin) : KEYS.signer().sign(origin), journal);
  }

  private Answer say(String id, Person person, IncidentCommand command) {
    // Time is skipped only when all is quiet; the test server loses an update at a continue-as-new.
    temporal.sleep(Duration.ofSeconds(1));
    clicks++;
    return incidents.order(
        KEYS.signer()
            .sign(new IncidentRecord(id, command, person, "click-" + clicks, Instant.EPOCH)));
  }

  private List<IncidentNotice> told(PagingMethod way, IncidentNotice.Kind kind) {
    return told.stream().filter(it -> it.way() == way && it.kind() == kind).toList();
  }

  @Test
  void everyDeadlineOfNinetyDaysIsKeptOverManyExecutions() throws Exception {
    pagerFailures.set(2);
    String id = open(RUN, IncidentSeverity.SEV2, "", "open");
    temporal.sleep(Duration.ofMinutes(7));
    assertThat(incidents.view(id).unconfirmed()).as("taro has answered in the pager").isFalse();
    say(id, TARO, new IncidentCommand.SetPhase(IncidentPhase.RESOLVED, ""));
    say(id, HANAKO, new IncidentCommand.Aware("eu-personal-data", Optional.empty(), ""));

    say(
        id,
        HANAKO,
        new IncidentCommand.ActionItem(
            "Alert on the pool", "hanako", Instant.parse("2027-01-01T00:00:00Z"), ""));
    assertThatThrownBy(() -> say(id, TARO, new IncidentCommand.Close("")))
        .rootCause()
        .hasMessageContaining("TSK352")
        .hasMessageContaining("has not ended");
    gone.add("triage:prod-a:abc");
    temporal.sleep(Duration.ofDays(2));
    say(id, HANAKO, new IncidentCommand.Reported("gdpr", "receipt 7"));
    say(id, TARO, new IncidentCommand.Close(""));
    temporal.sleep(Duration.ofDays(91));

    IncidentView view = incidents.view(id);
    assertThat(told(PagingMethod.PAGER, IncidentNotice.Kind.CALL))
        .extracting(IncidentNotice::to)
        .containsExactly(List.of("@duty", "@sre"), List.of("@duty", "@sre", "@backup"));
    assertThat(told(PagingMethod.MAIL, IncidentNotice.Kind.DUTY_DUE)).hasSize(2);
    assertThat(told(PagingMethod.MAIL, IncidentNotice.Kind.TODO_DUE))
        .extracting(it -> Duration.between(view.closed().orElseThrow().at(), it.at()).toDays())
        .containsExactly(7L, 30L, 90L);
    assertThat(told).extracting(IncidentNotice::key).doesNotHaveDuplicates();
    assertThat(journalled).isEqualTo(view.log());
    assertThat(view.channel()).isEqualTo("C1");
    List<String> all = executions.stream().distinct().toList();
    assertThat(all).hasSizeGreaterThan(2);
    for (String execution : all) {
      worker.replayWorkflowExecution(
          temporal.getWorkflowClient().fetchHistory(IncidentWorkflow.idOf(id), execution));
    }
    Optional.ofNullable(System.getProperty("tasuki.incident-histories"))
        .map(folder -> new Histories(Path.of(folder)))
        .ifPresent(kept -> {
          kept.write(
              "opening.version-" + IncidentOrigin.VERSION,
              temporal.getWorkflowClient().fetchHistory(IncidentWorkflow.idOf(id), all.getFirst()));
          kept.write(
              "prevention.version-" + IncidentOrigin.VERSION,
              temporal.getWorkflowClient().fetchHistory(IncidentWorkflow.idOf(id)));
          var _ = open(CHIE, IncidentSeverity.SEV4, "@csirt", "secret");
          kept.write(
              "register.version-" + IncidentOrigin.VERSION,
              temporal.getWorkflowClient().fetchHistory(IncidentRegister.ID));
        });
    temporal.sleep(IncidentMachine.KEPT);
    assertThat(incidents.describe(IncidentWorkflow.idOf(id)).filter(IncidentClient::isOpen))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"2, false", "3, true"})
  void aRefusedNoticeIsLoggedWithItsKeyExceptInAnIncidentOfARelease(int version, boolean keyed) {
    pagerRefuses = true;
    Map<String, Object> origin =
        new TreeMap<>(
            Json.tree(
                SimulatedIncident.origin(
                    RUN, SimulatedIncident.opening(IncidentSeverity.SEV2, ""), "open")));
    origin.put("version", version);
    String id =
        incidents.open(Signed.unsigned(Json.convert(origin, IncidentOrigin.class)), journal);
    temporal.sleep(Duration.ofMinutes(1));

    Text why = Text.join(" ", RunbookError.TARGET_INVALID.id(), Text.of("failure.no-space"));
    assertThat(incidents.view(id).log())
        .filteredOn(entry -> entry.kind() == IncidentEntry.Kind.UNDELIVERED)
        .extracting(IncidentEntry::detail)
        .containsExactly(keyed ? why : Text.unkeyed(why.english()));
  }

  /** Breaks if calls, reminders or timers change under incidents that are open. */
  @Test
  void historiesOfAnEarlierBuildReplay() throws Exception {
    Histories kept =
        new Histories(
            Path.of(System.getProperty("basedir", "."), "src/test/resources/incident-histories"));
    for (String name : List.of("opening", "prevention", "register")) {
      worker.replayWorkflowExecution(kept.read(name));
      worker.replayWorkflowExecution(kept.read(name + ".version-1"));
      worker.replayWorkflowExecution(kept.read(name + ".version-3"));
    }
  }

  @Test
  void aClickOpensOneIncidentAndAlertsFindOnlyWhatEverybodyMayKnow() {
    String first = open(HANAKO, IncidentSeverity.SEV4, "", "one");
    String secret = open(CHIE, IncidentSeverity.SEV4, "@csirt", "one");
    assertThat(open(HANAKO, IncidentSeverity.SEV4, "", "one")).isEqualTo(first).endsWith("-0001");
    assertThat(incidents.listed()).extracting(ListedIncident::id).containsExactly(first, secret);
    assertThat(secret).matches(RestrictedIds::areIn);
    assertThat(incidents.describe(IncidentWorkflow.idOf(secret)).map(IncidentClient::restrictedTo))
        .contains("@csirt");
    assertThat(incidents.joinable("prod-a", "checkout").map(ListedIncident::id)).contains(first);
    assertThat(incidents.joinable("prod-a", "search")).isEmpty();
    assertThat(incidents.joinable("prod-b", "checkout")).isEmpty();
    say(first, HANAKO, new IncidentCommand.SetPhase(IncidentPhase.RESOLVED, ""));
    temporal.sleep(Duration.ofMinutes(1));
    assertThat(incidents.joinable("prod-a", "checkout")).isEmpty();
    assertThat(open(HANAKO, IncidentSeverity.SEV4, "", "two")).as("no gap").endsWith("-0002");
  }

  @Test
  void numbersGoOnFromTheJournalWhereTemporalIsEmptyOrBehind() throws Exception {
    lastInJournal.set(41);
    assertThat(openNow("after the loss")).endsWith("-0042");
    assertThat(openNow("the journal lags")).endsWith("-0043");

    lastInJournal.set(50);
    assertThat(openNow("after the loss")).as("the same click").endsWith("-0042");
    assertThat(openNow("after a restore")).endsWith("-0051");
    worker.replayWorkflowExecution(temporal.getWorkflowClient().fetchHistory(IncidentRegister.ID));
  }

  private String openNow(String click) {
    // The test server's history does not replay if a signal and an update share a workflow task.
    temporal.sleep(Duration.ofSeconds(1));
    IncidentOrigin played =
        SimulatedIncident.origin(
            HANAKO, SimulatedIncident.opening(IncidentSeverity.SEV4, ""), click);
    SortedMap<String, Object> fields = Json.tree(played);
    fields.put("at", Instant.ofEpochMilli(temporal.currentTimeMillis()).toString());
    return incidents.open(KEYS.signer().sign(Json.convert(fields, IncidentOrigin.class)), journal);
  }

  @Test
  void aSignatureFixesTheLayoutAndReplays() throws Exception {
    String id = open(HANAKO, IncidentSeverity.SEV4, "", "open");
    say(id, HANAKO, new IncidentCommand.Close("A false alarm"));
    for (String field : IncidentView.NEEDED_FIELDS) {
      say(id, HANAKO, new IncidentCommand.Field(field, "2020-01-01T00:00:00Z"));
    }
    say(id, HANAKO, new IncidentCommand.Sign(incidents.view(id).revision()));
    temporal.sleep(Duration.ofSeconds(1));
    assertThat(incidents.view(id).signature().orElseThrow().layout())
        .isEqualTo(IncidentView.Signature.LAYOUT);
    worker.replayWorkflowExecution(
        temporal.getWorkflowClient().fetchHistory(IncidentWorkflow.idOf(id)));
  }

  @Test
  void whatNoStarterSignedIsRefused() {
    String id = open(RUN, IncidentSeverity.SEV4, "", "open");
    IncidentRecord order =
        new IncidentRecord(id, new IncidentCommand.Acknowledge(), TARO, "c", Instant.EPOCH);
    assertThatThrownBy(() -> incidents.order(Signed.unsigned(order)))
        .rootCause()
        .hasMessageContaining("is not signed");
    IncidentOrigin origin =
        SimulatedIncident.origin(TARO, SimulatedIncident.opening(IncidentSeverity.SEV1, ""), "c");
    assertThatThrownBy(() -> incidents.open(Signed.unsigned(origin), journal))
        .rootCause()
        .hasMessageContaining("is not signed");
    assertThat(incidents.view(id).unconfirmed()).isTrue();
  }

  private final class People implements DynamicActivity {
    @Override
    public Object execute(EncodedValues arguments) {
      executions.add(Activity.getExecutionContext().getInfo().getWorkflowRunId());
      if (Activity.getExecutionContext()
          .getInfo()
          .getActivityType()
          .equals(ActivityNames.INCIDENT_CARD)) {
        return new IncidentPosted("C1", new TreeMap<>());
      }
      if (Activity.getExecutionContext()
          .getInfo()
          .getActivityType()
          .equals(ActivityNames.INCIDENT_PAGES)) {
        OpenCall call = arguments.get(0, SentPages.class).calls().getFirst();
        return new PageAnswers(
            call.round() < 2 ? List.of() : List.of(new PageAnswers.Answered(TARO, call.id())),
            List.of());
      }
      IncidentNotice notice = arguments.get(0, IncidentDelivery.class).notice();
      if (notice.way() == PagingMethod.PAGER && pagerFailures.getAndDecrement() > 0) {
        throw ApplicationFailure.newFailure(
            "the pager answers 503", RunbookError.TARGET_TRANSIENT.id());
      }
      if (notice.way() == PagingMethod.PAGER && pagerRefuses) {
        FailureDetails why =
            new FailureDetails(
                RunbookError.TARGET_INVALID.id(),
                Text.of("failure.no-space"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        throw ApplicationFailure.newNonRetryableFailure(
            why.messageText().english(), why.code(), why);
      }
      told.add(notice);
      return new IncidentTold(notice.to(), List.of(), Optional.empty());
    }
  }

  private final class Chores implements IncidentActivities {
    @Override
    public void journal(Entries entries) {
      journalled.addAll(entries.entries());
    }

    @Override
    public Seen look(Wanted wanted) {
      return new Seen(List.of(), gone);
    }
  }
}
