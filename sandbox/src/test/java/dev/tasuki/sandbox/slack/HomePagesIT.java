package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.starter.slack.dialog.RunService.OpenRun;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Slack's lists, with more runs than a page holds. */
final class HomePagesIT {
  private static final String NEXT = "next-page";

  private final SlackFixture fixture = new SlackFixture();
  private final RecordingRunService service = fixture.service;
  private final Gestures alice = fixture.slack.as(SlackFixture.ALICE);

  HomePagesIT() throws IOException {}

  @AfterEach
  void close() {
    fixture.close();
    assertThat(fixture.slack.calls()).noneMatch(call -> call.error().startsWith("invalid"));
  }

  @Test
  void onlyTheRunsOfOnePageAreAskedAndNoneThatWaitsForAnotherGroup() throws Exception {
    service.open =
        Stream.of(runs("theirs", 300, "@dba"), runs("silent", 20), runs("mine", 17, "@sre-oncall"))
            .flatMap(List::stream)
            .toList();

    alice.command("");
    alice.awaitWindow("… and 2 more");
    assertThat(service.shown).hasSize(15).allMatch(run -> run.startsWith("mine"));

    alice.clickInWindow(NEXT, "waiting");
    alice.awaitWindow("7 more runs were not checked yet");
    assertThat(service.shown).hasSize(30).doesNotHaveDuplicates().contains("mine-17", "silent-13");
  }

  @Test
  void theListOfOpenRunsGoesOnToItsLastRun() throws Exception {
    service.open = runs("run", 31);

    alice.command("status");
    alice.click(alice.awaitTold("Open runs: 31"), NEXT);
    assertThat(alice.awaitWindow("run-16").json().toString()).doesNotContain("run-15", "run-31");
    alice.clickInWindow(NEXT, "open");

    assertThat(alice.awaitWindow("run-31").json().toString()).doesNotContain(NEXT);
  }

  @Test
  void withoutAWorkerTheHomeStillCountsWhatWaits() throws Exception {
    service.open = runs("mine", 3, "@sre-oncall");
    service.beforePage =
        () -> {
          throw new RunbookException(RunbookError.NO_WORKER, "no worker answers for this run");
        };

    alice.command("mine");

    assertThat(alice.awaitWindow("Waiting for you: 3").json().toString())
        .contains("3 more runs were not checked: no worker answers.");
  }

  @Test
  void whatIsBrokenPausedAndTemporaryStandsBeforeTheListsAndAFixIsAButton() throws Exception {
    service.view = Views.diagnosed(Instant.now(), RunState.DONE);
    OpenFailure failure =
        new OpenFailure(
            summary("found"),
            "Diagnose",
            "production",
            Instant.EPOCH,
            List.of("ApiErrors"),
            "shop/Deployment/api",
            "35 % fail.",
            "api crashes.",
            Optional.empty(),
            FixOffer.of(service.view),
            Optional.empty(),
            Optional.empty(),
            List.of());
    service.failures = () -> List.of(failure);
    service.schedules = new RecordingStatus().schedules(new Person("alice", List.of()));
    service.pauses =
        List.of(
            new Pause(SwitchScope.TARGET, "prod-b", "bob", "the sale", Instant.EPOCH, List.of()));
    service.open =
        List.of(
            new OpenRun(
                summary("bypass"), List.of("@dba"), Optional.of("The webhook is bypassed")));

    alice.command("");

    assertThat(alice.awaitWindow("Broken now: 1").json().toString())
        .containsSubsequence(
            "shop/Deployment/api",
            "35 % fail.",
            "api crashes.",
            "Roll api back",
            "Schedules that need attention: 1",
            "sa-1 does not cover it",
            "Open incidents: 1",
            "the sale",
            "The webhook is bypassed",
            "Waiting for you");
    alice.clickInWindow(RunButtons.FIX, "found");
    alice.awaitWindow("This is production");
  }

  @Test
  void theHomeOpensThoughNoWorkerSaysWhatIsBroken() throws Exception {
    Semaphore answers = new Semaphore(0);
    service.failures =
        () -> {
          answers.acquireUninterruptibly();
          return List.of();
        };
    try {
      alice.command("");

      assertThat(alice.awaitWindow("Waiting for you").json().toString())
          .contains("What is broken now could not be read")
          .doesNotContain("Broken now: 0");
    } finally {
      answers.release();
    }
  }

  private static List<OpenRun> runs(String name, int count, String... asked) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(
            number -> new OpenRun(summary(name + "-" + number), List.of(asked), Optional.empty()))
        .toList();
  }

  private static RunSummary summary(String id) {
    return new RunSummary(
        id,
        "node-replace",
        "prod-a",
        "waiting",
        "execute",
        "alert:main",
        Instant.EPOCH,
        Optional.empty(),
        "",
        Optional.empty(),
        Optional.empty());
  }
}
