package dev.tasuki.e2e;

import static dev.tasuki.e2e.UnattendedSandbox.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without last good files in its payload store, a starter leaves out a runbook with errors. */
@OnlyInLongSuite
@Tag(LongSuite.INCIDENTS)
final class BrokenScheduleIT {
  private static final String RUNBOOK =
      """
      runbook: nightly
      title: Check the nodes
      category: node
      owner: "@sre-oncall"
      target: cluster
      triggers:
        - { source: schedule, cron: "* * * * *", zone: Asia/Tokyo, target: prod-a }
      steps:
        - { id: nodes, action: kubernetes.list, with: { kind: Node } }
      """;

  @Test
  void aScheduleWhoseRunbookNoLongerLoadsIsAnnouncedAndListed(@TempDir Path folder)
      throws IOException {
    try (Sandbox sandbox = TestingTasuki.prepare(folder.resolve("sandbox"))) {
      Path file = OwnRunbook.runbooksIn(folder, sandbox).resolve("nightly.yaml");
      Files.writeString(file, RUNBOOK);
      sandbox.startApplications();
      String id =
          await(
                  () -> schedules(sandbox),
                  all -> all.stream().anyMatch(it -> !it.results().isEmpty()))
              .getFirst()
              .id();

      sandbox.endApplications();
      sandbox.configure(yaml -> yaml.replace("/evidence\"", "/empty-store\""));
      Files.writeString(file, RUNBOOK + "  - { oops\n");
      sandbox.startApplications();

      assertThat(
              await(
                  () -> sandbox.slack().fake().messages().toString(),
                  said -> said.contains("needs attention: not started")))
          .contains(id, "nightly.yaml");
      assertThat(schedules(sandbox))
          .singleElement()
          .matches(ScheduleSummary::needsAttention)
          .returns("Asia/Tokyo", ScheduleSummary::zone);
    }
  }

  private static List<ScheduleSummary> schedules(Sandbox sandbox) {
    String body = sandbox.api().get("/api/v1/schedules", sandbox.person(DemoPerson.HANAKO)).body();
    return List.of(Json.read(body, ScheduleSummary[].class));
  }
}
