package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.ConsoleVisitor;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A person starts the triage of a cluster that has a node that is not ready, and no CoreDNS. */
final class TriageDiagnosesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private static Path folder;
  @AutoClose private static Sandbox sandbox;
  private static DemoPerson hanako;
  private static String incident;

  @BeforeAll
  static void triage() throws IOException {
    sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    sandbox.configure(yaml ->
        yaml.replace(
                "[node-replace]", "[node-replace, cluster-dns-recover, incident-initial-response]")
            + "console: { enabled: true }\n");
    sandbox.startApplications();
    hanako = sandbox.person("hanako");
    sandbox
        .kubernetes()
        .nodeReady(sandbox.kubernetes().nodes().getLast().at("/metadata/name").asText(), false);
    Cli cli = new Cli(sandbox, "hanako");
    String opened =
        cli.say(
            "incident",
            "open",
            "Lookups fail",
            "--severity",
            "sev3",
            "--target",
            sandbox.clusterName());
    incident =
        Pattern.compile("INC-[0-9-]+")
            .matcher(opened)
            .results()
            .findFirst()
            .orElseThrow(() -> new AssertionError(opened))
            .group();
    assertThat(
            cli.say(
                "start",
                "incident-initial-response",
                "--mode",
                "execute",
                "--incident",
                incident,
                "--yes",
                "--reason",
                "triage",
                "--target",
                sandbox.clusterName(),
                "-p",
                "summary=CoreDNS is down and DNS lookups time out"))
        .doesNotContain("tasuki: ");
  }

  private static IncidentView incident() {
    StarterApi api = sandbox.api();
    StarterApi.Answer answer =
        api.insist(PATIENCE, () -> api.get("/api/v1/incidents/" + incident, hanako));
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    return Json.read(answer.body(), IncidentView.class);
  }

  private static <T> T await(Supplier<Optional<T>> look) {
    assertThat(Await.until(PATIENCE, () -> look.get().isPresent()))
        .as(() -> incident().runs().toString())
        .isTrue();
    return look.get().orElseThrow();
  }

  private static IncidentRun run(String runbook, Predicate<IncidentRun> wanted) {
    return await(() ->
        incident().runs().stream()
            .filter(it -> it.runbook().equals(runbook))
            .filter(wanted)
            .findFirst());
  }

  @Test
  void aDiagnosisWhoseObjectIsMissingEndsWithTheCauseAndBlocksNothing() {
    IncidentRun dns = run("cluster-dns-recover", it -> !it.open() || !it.waits().isEmpty());
    assertThat(dns.nowText().english())
        .startsWith("failed: The diagnosis could not be finished")
        .contains("coredns");
    assertThat(incident().obstacles()).noneMatch(it -> it.run().equals(dns.id()));
  }

  @Test
  void theExecutionOfADiagnosisWaitsAsLongAsTheRunbookSaysAndNamesTheIncident()
      throws InterruptedException {
    String diagnosis = run("node-replace", it -> !it.open()).id();
    assertThat(sandbox.api().run(diagnosis, hanako).view().start().parameters())
        .containsEntry("patience", "PT5S");
    FakeSlack slack = sandbox.slack().fake();
    ChannelMessage offer =
        await(() ->
            slack.messages(incident().channel()).stream()
                .filter(it ->
                    Stream.of(diagnosis, RunButtons.FIX)
                        .allMatch(Json.write(it.blocks())::contains))
                .findFirst());
    slack.waitLonger();
    slack.clickAs(hanako.slackUser(), offer.ts(), RunButtons.FIX);

    String id = run("node-replace", it -> it.mode().equals(Mode.EXECUTE.word())).id();
    RunView execution = sandbox.api().run(id, hanako).view();
    assertThat(execution.start().parameters()).containsEntry("patience", "PT5M");
    assertThat(execution.start().reason()).isEqualTo(incident + ": Lookups fail");
  }

  @Test
  void thePageLinksTheCauseToTheDiagnosisThatFoundIt() throws IOException, InterruptedException {
    IncidentRun diagnosis = run("node-replace", it -> !it.open());
    try (ConsoleVisitor visitor = new ConsoleVisitor(sandbox, "hanako")) {
      String page = visitor.page(ConsoleLinks.incidentPath(incident));

      assertThat(page)
          .containsSubsequence(
              "Suspected cause",
              ConsoleLinks.runPath(diagnosis.id()),
              "Found by",
              "diagnosed, nothing changed");
    }
  }
}
