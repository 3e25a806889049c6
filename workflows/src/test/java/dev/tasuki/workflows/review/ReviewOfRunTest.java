package dev.tasuki.workflows.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.ReviewRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import dev.tasuki.workflows.run.InProcessTemporal;
import dev.tasuki.workflows.run.TestStubs;
import io.temporal.activity.DynamicActivity;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateStage;
import io.temporal.common.converter.EncodedValues;
import io.temporal.testing.TestWorkflowEnvironment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ReviewOfRunTest {
  private static final String RUN = "node-replace:prod-a:7f3ak29q5d";
  private static final SigningKeys KEYS = SigningKeys.make("starter-1");
  private static final Person KEN = new Person("ken", List.of("@breakers", "@chiefs"));
  private static final Person CHIE = new Person("chie", List.of("@chiefs"));
  private static final Person JIRO = new Person("jiro", List.of("@sre"));

  private final List<PageRequest> paged = new CopyOnWriteArrayList<>();
  @AutoClose private final TestWorkflowEnvironment temporal = InProcessTemporal.create();
  private WorkflowStub review = temporal.getWorkflowClient().newUntypedWorkflowStub("none");

  /** The group that reviews in the place of one that is gone from tasuki.yml. */
  private volatile Optional<String> successor = Optional.empty();

  @BeforeEach
  void start() {
    var worker = temporal.newWorker("tasuki");
    ReviewOfRun.register(
        worker, KEYS.verifier(), gate -> List.of(successor.orElse(gate.review())), Locale.ENGLISH);
    worker.registerActivitiesImplementations(new Pager());
    temporal.start();
    review = TestStubs.of(temporal, ReviewWorkflow.TYPE, ReviewWorkflow.idOf(RUN), "tasuki");
    BrokenGate gate =
        new BrokenGate(
            RUN,
            "first",
            "node-replace",
            "replace",
            "Drain n1?",
            "ken",
            "fire",
            "@chiefs",
            Instant.EPOCH);
    review.signalWithStart(ReviewWorkflow.BROKEN, new Object[] {gate}, new Object[] {RUN});
  }

  @Test
  void whatBeganWithoutAnApprovalIsCalledToMindSooner() {
    BrokenGate contained =
        new BrokenGate(
            RUN,
            "first",
            "node-replace",
            "quarantine",
            "Isolate it?",
            "alert:falco",
            "contained first",
            "@chiefs",
            Instant.EPOCH,
            Optional.of(Duration.ofHours(1)),
            List.of("@bosses"));
    WorkflowStub other =
        TestStubs.of(temporal, ReviewWorkflow.TYPE, ReviewWorkflow.idOf("contained"), "tasuki");
    other.signalWithStart(
        ReviewWorkflow.BROKEN, new Object[] {contained}, new Object[] {"contained"});
    temporal.sleep(Duration.ofHours(2));
    assertThat(paged)
        .singleElement()
        .satisfies(page -> {
          assertThat(page.summaryText().english()).startsWith("Not reviewed yet");
          assertThat(page.groups()).containsExactly("@chiefs", "@bosses");
        });
  }

  @Test
  void thatOfARestrictedRunIsCalledToMindInItsGroupAlone() {
    WorkflowStub hidden =
        temporal
            .getWorkflowClient()
            .newUntypedWorkflowStub(
                ReviewWorkflow.TYPE,
                WorkflowOptions.newBuilder()
                    .setTaskQueue("tasuki")
                    .setMemo(IncidentWorkflow.memoOf(Optional.of("@csirt")))
                    .build());
    BrokenGate gate =
        new BrokenGate(
            "hidden",
            "first",
            "contain",
            "revoke",
            "Revoke?",
            "ken",
            "leak",
            "@chiefs",
            Instant.EPOCH);
    hidden.signalWithStart(ReviewWorkflow.BROKEN, new Object[] {gate}, new Object[] {"hidden"});
    temporal.sleep(Duration.ofHours(25));
    assertThat(paged)
        .filteredOn(page -> page.summaryText().english().contains("hidden"))
        .extracting(PageRequest::groups)
        .containsExactly(List.of("@csirt"));
  }

  private final class Pager implements DynamicActivity {
    @Override
    public Object execute(EncodedValues arguments) {
      PageRequest request = arguments.get(0, PageRequest.class);
      paged.add(request);
      return new Paged(request.groups(), List.of());
    }
  }

  private Answer send(Signed<ReviewRecord> record) {
    return review
        .startUpdate(
            UpdateOptions.newBuilder(Answer.class)
                .setUpdateName(ReviewWorkflow.REVIEW)
                .setUpdateId(record.body().clickId())
                .setWaitForStage(WorkflowUpdateStage.COMPLETED)
                .build(),
            record)
        .getResult();
  }

  private static ReviewRecord record(Person person, String note, String click) {
    return new ReviewRecord(RUN, person, note, click, Instant.EPOCH);
  }

  @Test
  void onlyAnotherPersonOfTheGroupThatReviewsItEndsIt() {
    refused(KEYS.signer().sign(record(KEN, "fine", "a")), "another person reviews it");
    refused(KEYS.signer().sign(record(JIRO, "fine", "b")), "is not in @chiefs");
    refused(KEYS.signer().sign(record(CHIE, " ", "c")), "needs a note");
    refused(Signed.unsigned(record(CHIE, "fine", "d")), "is not signed");
    assertThat(send(KEYS.signer().sign(record(CHIE, "fine", "e"))).counted()).isTrue();
    ReviewView end = review.getResult(ReviewView.class);
    assertThat(end.review().orElseThrow().person()).isEqualTo(CHIE);
    assertThat(end.gates()).extracting(BrokenGate::reason).containsExactly("fire");
  }

  @Test
  void theSuccessorOfAGroupThatIsGoneIsPagedAndReviews() {
    successor = Optional.of("@sre");
    temporal.sleep(Duration.ofHours(25));
    assertThat(paged).extracting(PageRequest::groups).containsExactly(List.of("@sre"));
    assertThat(send(KEYS.signer().sign(record(JIRO, "fine", "a"))).counted()).isTrue();
  }

  private void refused(Signed<ReviewRecord> record, String why) {
    assertThatThrownBy(() -> send(record)).hasStackTraceContaining(why);
  }

  @Test
  void everyDayWithoutAReviewIsPagedAgain() {
    temporal.sleep(Duration.ofHours(50));
    assertThat(paged).extracting(PageRequest::groups).containsOnly(List.of("@chiefs")).hasSize(2);
    assertThat(paged).extracting(PageRequest::key).doesNotHaveDuplicates();
    assertThat(review.query(ReviewWorkflow.VIEW, ReviewView.class).review()).isEmpty();
  }
}
