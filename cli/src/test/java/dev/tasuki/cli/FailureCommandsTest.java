package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.api.failure.FailureList;
import dev.tasuki.protocol.api.failure.FixAnswer;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The list of what is broken now, and the start of a fix. */
class FailureCommandsTest {
  private static final StartRequest REQUEST =
      new StartRequest(
          "release-rollback",
          Optional.of("prod-a"),
          new TreeMap<>(Map.of("namespace", "shop")),
          Optional.of("execute"),
          Optional.of("ApiDown"),
          Optional.empty(),
          Optional.of("INC-2026-0001"),
          Optional.of(true));

  @AutoClose private final RecordingStarter starter = new RecordingStarter();

  @Test
  void aFailureHasItsCauseAndTheCommandOfEachFix() {
    RunSummary run =
        new RunSummary(
            ShownRun.ID,
            "node-replace",
            "prod-a",
            "done",
            "diagnose",
            "alert:main",
            ShownRun.START,
            Optional.of(ShownRun.START),
            "",
            Optional.empty(),
            Optional.empty());
    List<FixOffer> fixes =
        List.of(
            new FixOffer(0, "a", new TreeMap<>(), Optional.of("Roll back api")),
            new FixOffer(1, "b", new TreeMap<>(), Optional.of("Restart api")));
    OpenFailure failure =
        new OpenFailure(
            run,
            "Diagnose",
            "production",
            ShownRun.START,
            List.of("ApiDown"),
            "shop/Deployment/api",
            "",
            "It\ncrashes.",
            Optional.of("It began with\nthe failures."),
            fixes,
            Optional.empty(),
            Optional.empty(),
            List.of());
    starter.answer(
        "GET /api/v1/failures?language=en",
        200,
        new FailureList(List.of(failure), false, List.of(), List.of()));

    assertThat(starter.run("failures").out)
        .startsWith("shop/Deployment/api · prod-a · since ")
        .endsWith(
            """
              Alerts     ApiDown
              Finding    It crashes.
              Basis      It began with the failures.
              Details    ./tasuki show node-replace:prod-a:7f3ak29q5d
              Fix        Roll back api
              Start it   ./tasuki fix 7f3ak29q5d
              Fix        Restart api
              Start it   ./tasuki fix 7f3ak29q5d --number 1
            """);
  }

  @Test
  void aListThatIsCutDoesNotSayThatNothingIsBroken() {
    starter.answerOnce(200, new FailureList(List.of(), false, List.of(), List.of()));
    starter.answerOnce(200, new FailureList(List.of(), true, List.of(), List.of()));

    assertThat(starter.run("failures").out).startsWith("No alert or triage");
    assertThat(starter.run("failures").out).startsWith("There may be more");
  }

  @Test
  void aScheduleWhoseRunIsHeldIsListedAndFailsOnlyTheCheck() {
    ScheduleResult held =
        new ScheduleResult(
            ShownRun.START, "held", Optional.of(ShownRun.ID), 1, Text.literal("It exited with 1."));
    ScheduleSummary schedule =
        new ScheduleSummary(
            "purge:none:1",
            "purge",
            "none",
            "execute",
            "30 2 * * *",
            "Asia/Tokyo",
            ScheduleSummary.State.ACTIVE,
            Text.EMPTY,
            Optional.empty(),
            0,
            0,
            List.of(held),
            Optional.empty(),
            Optional.of(held),
            1,
            Optional.empty());
    starter.answer(
        "GET /api/v1/failures?language=en",
        200,
        new FailureList(List.of(), false, List.of(), List.of(schedule)));

    CommandRun listed = starter.run("failures");

    assertThat(listed.out)
        .startsWith("The schedule of purge needs attention\n  It exited with 1.\n")
        .contains("show " + ShownRun.ID)
        .doesNotContain("diagnose");
    assertThat(listed.code).isZero();
    assertThat(starter.run("failures", "--check").code).isOne();
  }

  @Test
  void theCheckPassesOnlyAnEmptyListThatIsWhole() {
    starter.answerOnce(200, new FailureList(List.of(), false, List.of(), List.of()));
    starter.answerOnce(200, new FailureList(List.of(), true, List.of(), List.of()));
    starter.answerOnce(200, new FailureList(List.of(), false, List.of("Silent."), List.of()));

    assertThat(starter.run("failures", "--check").code).isZero();
    assertThat(starter.run("failures", "--check").code).isOne();
    assertThat(starter.run("failures", "--check", "-o", "json").code).isOne();
  }

  @Test
  void aFixThatIsStartedNamesItsRun() {
    StartAnswer started = new StartAnswer("b:prod-a:fix", false, ShownRun.LINKS, List.of());
    starter.answer(
        "POST " + ShownRun.RUN + "/fixes/1", 200, new FixAnswer(REQUEST, Optional.of(started)));

    CommandRun run = starter.run("fix", "7f3a", "--number", "1");

    assertThat(run.code).isZero();
    assertThat(run.out).contains("Started b:prod-a:fix", "show b:prod-a:fix --watch");
  }

  @Test
  void aFixThatIsNotStartedSaysWhyAndHowToSeeItsPlan() {
    starter.answer(
        "POST " + ShownRun.RUN + "/fixes/0", 200, new FixAnswer(REQUEST, Optional.empty()));
    starter.answer("GET " + ShownRun.RUN, 200, ShownRun.in(RunState.HANDED_OVER));

    CommandRun run = starter.run("fix", "7f3a");

    assertThat(run.code).isOne();
    assertThat(run.out)
        .contains(
            "before any approval request",
            "./tasuki start release-rollback --target prod-a -p namespace=shop --reason=ApiDown --mode execute --incident INC-2026-0001 --drill\n");
  }

  @Test
  void alertsThatDoNotArriveAreSaidInsteadOfAllClear() {
    starter.answerOnce(
        200, new FailureList(List.of(), false, List.of("Alerts may be missing here."), List.of()));

    assertThat(starter.run("failures").out).isEqualTo("Alerts may be missing here.\n");
  }
}
