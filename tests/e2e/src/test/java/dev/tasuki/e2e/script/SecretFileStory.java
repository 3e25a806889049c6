package dev.tasuki.e2e.script;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.runs.file.SecretFiles;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A secret file goes from one user of a host to another, and nobody else gets it. The caller
 * searches the histories, journal, logs and bundles for its content.
 */
record SecretFileStory(Sandbox sandbox, SshHost host, Path folder) {
  private static final String RUNBOOK = "keep-plan";

  void play(String secret) {
    Visitor hanako = Visitor.signedIn(sandbox.starterUrl(), sandbox.person(DemoPerson.HANAKO));
    Cli cli = new Cli(sandbox, DemoPerson.HANAKO);
    Recovery runs = Recovery.watching(sandbox);
    String run = ManualStart.execute(sandbox, RUNBOOK, Map.of(), "a plan with a password");
    var _ = runs.await(run, "asks", view -> !view.open().approvals().isEmpty());

    RunFile file = Json.read(cli.say("show", run, "--files", "-o", "json"), RunFile[].class)[0];
    assertThat(file.secret()).isTrue();
    assertThat(hanako.get(ConsoleLinks.runPath(run)).text())
        .contains("PLAN=the file plan (secret), 1,048,019 bytes, hmac:", "plan is secret")
        .doesNotContain("Download plan");
    assertThat(hanako.get(ConsoleLinks.runPath(run) + "/files/" + file.id()).text())
        .contains("cannot be downloaded");
    Path saved = folder.resolve("secret");
    assertThat(cli.say("show", run, "--download", saved.toString()))
        .contains("cannot be downloaded");
    assertThat(saved).doesNotExist();
    assertThat(planWith(file.reference().written())).contains("names the secret file plan");

    runs.approve(run);
    RunView end =
        runs.await(run, "ends", view -> view.state().ended() || !view.open().held().isEmpty());
    assertThat(end.state()).as(end.progress().now()).isEqualTo(RunState.DONE);
    assertThat(host.read("/srv/applied").strip()).isEqualTo(secret);
    String config = sandbox.configuration().toString();
    String bundle = folder.resolve("secret.zip").toString();
    assertThat(
            Cli.run(List.of("evidence", "export", run, "--config", config, "--out", bundle)).text())
        .contains("Intact");
    assertThat(Path.of(bundle).toFile().length()).isLessThan(file.size());
  }

  /** The starter looks for ended runs only now and then, so other stories can come before this. */
  void awaitDeletion() {
    File stored = sandbox.folder().resolve("evidence/" + SecretFiles.FOLDER).toFile();
    var _ = Await.until(Duration.ofMinutes(2), () -> requireNonNull(stored.list()).length == 0);
    assertThat(stored).isEmptyDirectory();
    assertThat(host.run("find /var/tmp /tmp /dev/shm -name plan").text()).isEmpty();
  }

  private String planWith(String reference) {
    Map<String, Object> start =
        Map.of(
            "runbook",
            FileStory.RUNBOOK,
            "target",
            "prod-a",
            "parameters",
            Map.of("data", reference));
    return new StarterApi(sandbox.starterUrl())
        .post("/api/v1/plans", sandbox.person(DemoPerson.HANAKO), Json.write(start))
        .body();
  }
}
