package dev.tasuki.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.starter.library.LeftOutFiles;
import dev.tasuki.starter.run.ClosedRuns;
import dev.tasuki.starter.run.JournaledAttempts;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.time.LoadAwareDeadline;
import dev.tasuki.workflows.memory.MemoryWorkflow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.Test;

final class LeftOutFilesTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  @Test
  void peopleAreToldInChatOfAFileThatIsLeftOut() {
    try (StarterFixture starter = StarterFixture.withWorker();
        ScheduledThreadPoolExecutor deadlines = new ScheduledThreadPoolExecutor(1)) {
      TemporalRuns temporal =
          new TemporalRuns(
              starter.client,
              deadlines,
              Duration.ofSeconds(5),
              new ClosedRuns(starter.client, new JournaledAttempts(Optional.empty())));
      Memories memories = new Memories(starter.client, temporal, true, System::nanoTime);
      String id =
          MemoryWorkflow.idOf(
              Json.digest(List.of("left-out", new NodeReplace().leftOut().getFirst().text())));
      try (LeftOutFiles files = new LeftOutFiles(new NodeReplace(), memories, _ -> {})) {
        files.begin();
        LoadAwareDeadline deadline = LoadAwareDeadline.after(SOON);
        while (!told(starter, id)) {
          assertThat(deadline.hasPassed()).as("nobody was told of the file").isFalse();
        }
      }
    }
  }

  private static boolean told(StarterFixture starter, String id) {
    try {
      var _ = starter.client.newUntypedWorkflowStub(id).describe();
      return true;
    } catch (RuntimeException e) {
      return false;
    }
  }

  @Test
  void whoAsksForARunbookThatIsLeftOutReadsWhy() {
    try (StarterFixture starter = StarterFixture.withoutWorker()) {
      assertThat(
              starter.post("/api/v1/runs", StarterFixture.ALICE, "{\"runbook\":\"torn\"}").body())
          .contains("TSK302", "torn.yaml", "left out");
    }
  }
}
