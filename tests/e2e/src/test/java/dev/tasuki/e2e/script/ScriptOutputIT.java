package dev.tasuki.e2e.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.SecretSearch;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Careless scripts print their secrets on a real host, and the worker is killed meanwhile. */
final class ScriptOutputIT {
  private static final String ADMIN = "Zq7Wx9Kj2Vb5Zq7Wx9";

  @TempDir private Path folder;

  @Test
  void usersSeeEachLineOnceAndOnlyTheScriptsOfTheRunSeeItsSecrets() throws IOException {
    assumeTrue(SshHosts.isPossible());
    try (SshHosts hosts = new SshHosts(folder.resolve("hosts"));
        Sandbox sandbox = TestingTasuki.prepare(folder.resolve("sandbox"))) {
      SshHost host = hosts.start("vault");
      Path runbooks = Files.createDirectory(folder.resolve("runbooks"));
      for (String name :
          List.of(
              "hand-on.yaml",
              "take-over.yaml",
              "add-line.yaml",
              "apply-plan.yaml",
              "keep-plan.yaml")) {
        Files.writeString(runbooks.resolve(name), ResourceText.of(getClass(), name));
      }
      String settings =
          """
          console: { enabled: true }
          runners:
            vault:
              ssh: { hosts: ["%s"], known-hosts: "%s" }
              identities:
                deploy: { user: deploy, key: "file:%s" }
                look: { user: look, key: "file:%s", reads: true, secrets: [admin] }
              secrets: { admin: "file:%s" }
              runbooks: [hand-on, take-over, add-line, apply-plan, keep-plan]
              targets: [prod-a]
              trust-runbook-authors: true
          """
              .formatted(
                  host.address(),
                  hosts.knownHosts(),
                  hosts.key("deploy"),
                  hosts.key("look"),
                  secret("admin", ADMIN));
      sandbox.configure(
          yaml -> yaml.replace("runbooks: []", "runbooks: [" + runbooks + "]") + settings);
      sandbox.startAsProcess(Application.WORKER);
      sandbox.startStarter();
      SecretFileStory secretFile = new SecretFileStory(sandbox, host, folder);
      secretFile.play(ADMIN);
      new FileStory(sandbox, folder).play();
      new PlanStory(sandbox).play();
      rotate(sandbox, host);
      secretFile.awaitDeletion();
    }
  }

  /** Fails at once if the run stops before the condition holds. */
  private static RunView await(Recovery runs, String run, Predicate<RunView> condition) {
    RunView view =
        runs.await(
            run,
            "gets further",
            condition.or(now -> now.state().ended() || !now.open().held().isEmpty()));
    assertThat(view).matches(condition);
    return view;
  }

  private Path secret(String name, String value) throws IOException {
    return Files.setPosixFilePermissions(
        Files.writeString(folder.resolve(name), value),
        PosixFilePermissions.fromString("rw-------"));
  }

  private static void rotate(Sandbox sandbox, SshHost host) throws IOException {
    Recovery runs = Recovery.watching(sandbox);
    Visitor reader = Visitor.signedIn(sandbox.starterUrl(), sandbox.person(DemoPerson.HANAKO));
    String run = ManualStart.execute(sandbox, "hand-on", Map.of(), "it has leaked");
    String page = ConsoleLinks.runPath(run);
    var _ = await(runs, run, view -> !view.open().approvals().isEmpty());
    runs.approve(run);
    CompletableFuture<String> watched =
        Await.beside(() -> new Cli(sandbox, DemoPerson.HANAKO).say("show", run, "--watch"));

    var _ =
        await(runs, run, _ -> reader.get(page).html().contains("&lt;b&gt;設定中&lt;/b&gt; *** ***"));
    Map<String, String> places = new TreeMap<>();
    places.put("command lines", host.run("cat /proc/[0-9]*/cmdline").text());
    places.put("heartbeats", SecretSearch.pendingActivities(sandbox, run));
    sandbox.killWorker();
    host.write("/srv/go-on", "");
    sandbox.startWorker();
    RunView end = await(runs, run, view -> view.state().ended());

    String made = host.read("/srv/made");
    assertThat(made).hasSize(32);
    assertThat(host.read("/srv/used")).isEqualTo(ADMIN + made);
    assertThat(host.read("/srv/undone")).isEqualTo(made);
    assertThat(Json.write(end)).contains("login refused for ***");
    assertThat(Await.result(watched))
        .containsOnlyOnce("! + made=***")
        .containsOnlyOnce("| <b>設定中</b> *** ***")
        .containsOnlyOnce("| finished with ***")
        .containsSubsequence("| 1\n", "| [...]", "| 100000\n");

    places.putAll(SecretSearch.places(sandbox));
    places.put("watch", Await.result(watched));
    places.put("console", reader.get(page + "/output").text());
    places.put("download", reader.get(page + "/log").html());
    places.put(
        "search", new Cli(sandbox, DemoPerson.HANAKO).say("logs", run, "--search", "FINISHED"));
    assertThat(places.get("download")).contains("\n<b>設定中</b> *** ***\n", "\n100000\n");
    assertThat(places.get("search")).contains("finished with ***").doesNotContain("設定中");
    places.put("sshd", host.log());
    String encoded = Base64.getEncoder().encodeToString(made.getBytes(UTF_8)).substring(0, 40);
    SecretSearch.assertNowhere(Map.of("admin", ADMIN, "made", made, "encoded", encoded), places);
    assertThat(places.get("command lines")).contains("sshd");
    assertThat(places.get("heartbeats")).contains("script.run");
    assertThat(places.get("console")).contains("+ made=***", "100000", "Show the whole log");
    assertThat(places.get("bundle " + run)).contains("finished with ***", "\"text\":\"100000\"");

    Matcher reference =
        Pattern.compile("secret:run/\\p{XDigit}{64}")
            .matcher(Objects.requireNonNull(places.get("history " + run)));
    assertThat(reference.find()).isTrue();
    String other =
        ManualStart.execute(sandbox, "take-over", Map.of("password", reference.group()), "copied");
    var _ = await(runs, other, view -> Json.write(view).contains("created by another run"));
    assertThat(host.read("/srv/taken")).as("only by the child run").isEqualTo(made);
  }
}
