package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.slack.Gestures;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** So many locks that their runs are looked up together, and that Slack needs a second page. */
@OnlyInLongSuite
@Tag(LongSuite.LOAD)
final class ManyLocksIT {
  private static final int LOCKS = 16;
  private static final String RUNBOOK =
      """
      runbook: NAME
      title: Have a person do it
      category: communication
      owner: "@sre-oncall"
      target: cluster
      lock: item/${params.item}
      temporary: ${params.item} is set aside
      parameters: { item: { type: name } }
      steps: [{ id: do, action: people.task, with: { text: Do it., who: ["@sre-oncall"] } }]
      """;
  private static final String VIEWS =
      """
        may:
          - { verbs: [view], who: ["@sre-oncall"] }
          - { verbs: [view], who: [jiro], runbooks: [shown] }
      """;

  @Test
  void aReaderSeesOnlyTheRunsThatTheyMayViewAndSlackLeadsToTheLastLock(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    try (Sandbox sandbox =
        Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("box")))) {
      Path runbooks = OwnRunbook.runbooksIn(folder, sandbox);
      for (String id : List.of("shown", "hidden")) {
        Files.writeString(runbooks.resolve(id + ".yaml"), RUNBOOK.replace("NAME", id));
      }
      sandbox.configure(yaml -> yaml.replace("  may:\n", VIEWS));
      sandbox.slack().fake().waitLonger();
      sandbox.startApplications();
      List<String> runs = IntStream.range(0, LOCKS).mapToObj(i -> start(sandbox, i)).toList();
      var _ =
          Await.until(
              Duration.ofMinutes(3),
              () -> runs.stream().allMatch(locks(sandbox, DemoPerson.HANAKO)::contains));

      assertThat(holders(sandbox, DemoPerson.HANAKO)).isEqualTo(runs);
      assertThat(holders(sandbox, DemoPerson.JIRO))
          .isEqualTo(runs.stream().filter(run -> run.startsWith("shown:")).toList());

      Gestures hanako = sandbox.slack().fake().as(sandbox.person(DemoPerson.HANAKO).slackUser());
      hanako.command("locks");
      hanako.click(hanako.awaitTold("Locks: " + LOCKS), "next-page");
      assertThat(hanako.awaitWindow("Locks: " + LOCKS).json().toString())
          .contains(runs.getLast())
          .doesNotContain(runs.getFirst());

      assertBothListsNeedNoWorker(sandbox, runs);
    }
  }

  private static void assertBothListsNeedNoWorker(Sandbox sandbox, List<String> runs) {
    assertThat(Await.until(Duration.ofMinutes(3), () -> allAskAResponder(sandbox)))
        .as("all wait for a responder")
        .isTrue();
    // Jiro's page is so short that workers fill it.
    List<TemporaryMeasure> asked = measures(sandbox, DemoPerson.JIRO);
    assertThat(asked).hasSize(LOCKS / 2).allMatch(it -> it.run().startsWith("shown:"));

    sandbox.killWorker();
    assertThat(holders(sandbox, DemoPerson.HANAKO)).isEqualTo(runs);
    assertThat(measures(sandbox, DemoPerson.HANAKO)).hasSize(LOCKS).containsAll(asked);
  }

  private static boolean allAskAResponder(Sandbox sandbox) {
    return measures(sandbox, DemoPerson.HANAKO).stream()
            .filter(it -> it.state().equals("waiting") && it.nowText().english().contains("Do it."))
            .count()
        == LOCKS;
  }

  private static List<TemporaryMeasure> measures(Sandbox sandbox, String person) {
    String listed = sandbox.api().get("/api/v1/temporary", sandbox.person(person)).body();
    return List.of(Json.read(listed, TemporaryMeasure[].class));
  }

  private static String start(Sandbox sandbox, int number) {
    Map<String, Object> item = Map.of("item", "item-%02d".formatted(number));
    return ManualStart.execute(sandbox, number % 2 == 0 ? "shown" : "hidden", item, "it is due");
  }

  private static String locks(Sandbox sandbox, String person) {
    return sandbox.api().get("/api/v1/locks", sandbox.person(person)).body();
  }

  private static List<String> holders(Sandbox sandbox, String person) {
    return Stream.of(Json.read(locks(sandbox, person), LockSummary[].class))
        .flatMap(lock -> lock.holder().stream())
        .map(LockSummary.Standing::run)
        .toList();
  }
}
