package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.ChatNotes;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import dev.tasuki.workflows.run.slack.FinalUpdateWorkflow;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class AnnouncementsTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:7f3ak29q5d";

  @Test
  void theEndOfARunArrivesAfterSlackWasAwayForAnHour() throws Exception {
    handlers.killSlack();
    WorkflowStub run = start(SampleRunbooks.of(action("fleet", "look")), ID, true);
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    RunView end = run.query(RunOperations.VIEW, RunView.class);
    assertThat(end.progress().notes().getFirst()).startsWith("Slack is behind");

    temporal.sleep(Duration.ofHours(1));
    handlers.restoreSlack();
    stub(FinalUpdateWorkflow.idOf(end.start().firstRunId())).getResult(Void.class);

    assertThat(handlers.announced)
        .singleElement()
        .satisfies(last -> {
          assertThat(last.view().state()).isEqualTo(RunState.DONE);
          assertThat(last.complete()).contains(false);
        });
    replays(ID);
  }

  @Test
  void aRunComesBackForItsTurnAndSaysMeanwhileThatSlackIsBehind() throws Exception {
    handlers.outOfTurn.set(1_000);
    WorkflowStub run =
        start(SampleRunbooks.of(gatedGroup("act", action("cordon", "cordon"))), ID, true);
    await(run, view -> ChatNotes.isBehind(view) && !view.open().approvals().isEmpty());
    temporal.sleep(Duration.ofMinutes(1));
    handlers.outOfTurn.set(0);

    temporal.sleep(Duration.ofMinutes(10));

    await(run, view -> !ChatNotes.isBehind(view));
    assertThat(handlers.announced)
        .singleElement()
        .matches(news -> !news.view().open().approvals().isEmpty());
    replays(ID);
  }

  @Test
  void neitherAQuestionNorTheEndWaitsForThePauseBetweenTwoAnnouncements() throws Exception {
    handlers.meanwhile("look", () -> awaitAnnounced(view -> view.state() == RunState.RUNNING));
    WorkflowStub run =
        start(
            SampleRunbooks.of(
                action("fleet", "look"), gatedGroup("act", action("cordon", "cordon"))),
            ID,
            true);
    awaitAnnounced(view -> !view.open().approvals().isEmpty());
    RunView asking = run.query(RunOperations.VIEW, RunView.class);
    send(run, KEYS.signer().sign(approval(asking, "click")), "click");
    run.getResult(RunOutcome.class);

    List<HistoryEvent> events = temporal.getWorkflowClient().fetchHistory(ID).getEvents();
    for (RunState state : List.of(RunState.WAITING, RunState.DONE)) {
      assertThat(
              events.stream()
                  .dropWhile(event -> !shows(event, state))
                  .filter(event -> isAnnouncement(event) || event.hasTimerFiredEventAttributes())
                  .findFirst())
          .as("what comes first once it is %s", state)
          .hasValueSatisfying(next -> assertThat(isAnnouncement(next)).isTrue());
    }
    replays(ID);
  }

  private static boolean shows(HistoryEvent event, RunState state) {
    return event
        .getUpsertWorkflowSearchAttributesEventAttributes()
        .toString()
        .contains(RunTags.tag(state));
  }

  private static boolean isAnnouncement(HistoryEvent event) {
    return event
        .getActivityTaskScheduledEventAttributes()
        .getActivityType()
        .getName()
        .equals(ActivityNames.ANNOUNCE);
  }

  private void awaitAnnounced(Predicate<RunView> wanted) {
    while (handlers.announced.stream().noneMatch(news -> wanted.test(news.view()))) {
      Looks.pause();
    }
  }

  @Test
  void aHundredStepsMakeAtMostOneUpdateInThreeSecondsAndTheLast() {
    WorkflowStub run =
        start(
            SampleRunbooks.of(
                IntStream.range(0, 100)
                    .mapToObj(i -> action("look" + i, "look"))
                    .toArray(Step[]::new)),
            ID,
            true);
    run.getResult(RunOutcome.class);

    RunView last = List.copyOf(handlers.announced).getLast().view();
    assertThat(last.state()).isEqualTo(RunState.DONE);
    assertThat(handlers.announced)
        .hasSizeLessThanOrEqualTo(
            2
                + Math.toIntExact(
                    Duration.between(last.start().at(), last.progress().ended().orElseThrow())
                            .toSeconds()
                        / 3));
  }
}
