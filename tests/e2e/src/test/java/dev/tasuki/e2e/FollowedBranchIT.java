package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.SecretFile;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.GiteaServer;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A team merges pull requests on a real Gitea, and the starter follows its branch. */
@OnlyInLongSuite
@Tag(LongSuite.GIT)
final class FollowedBranchIT {
  private static final String REPOSITORY = "/repos/acme/runbooks";
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String RUNBOOK =
      """
      runbook: greet
      title: Greet the team
      category: node
      owner: "@sre-oncall"
      target: cluster
      steps:
        - { id: post, gate: Greet?, action: slack.post, with: { text: "Hello from VERSION" } }
      """;

  private static final String NIGHTLY =
      "triggers: [{ source: schedule, cron: \"0 3 * * *\", zone: UTC, target: prod-a }]\n";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @AutoClose private Sandbox sandbox;
  @AutoClose private GiteaServer gitea;
  private int merged;

  @BeforeEach
  void start() throws IOException {
    Path program = OtherPrograms.fetch(TestTools::fetchGitea);
    // Gitea does not run as root, and JUnit lets nobody else into its folder.
    assertThat(folder.toFile().setExecutable(true, false)).isTrue();
    gitea = new GiteaServer(program, folder.resolve("gitea"));
    sandbox = Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("box")));
    follow();
  }

  @Test
  void aMergeGoesLiveABrokenOneChangesNothingAndAParkedRunGoesOn() throws IOException {
    Cli taro = new Cli(sandbox, DemoPerson.TARO);
    Recovery runs = Recovery.watching(sandbox);

    String first = merge("runbooks/greet.yaml", RUNBOOK.replace("VERSION", "one"));
    eventually(this::health, "\"commit\":\"" + first);
    String parked = ManualStart.execute(sandbox, "greet", Map.of(), "a test");
    assertThat(runs.awaitApprovalRequest(parked).start().bundle().orElseThrow()).contains(first);
    StartRequest planned = plan();

    String broken = merge("runbooks/greet.yaml", RUNBOOK.replace("action:", "acton:"));
    eventually(this::health, broken + " of acme/runbooks:main has", "runbooks/greet.yaml:7");
    eventually(this::slack, broken);
    assertThat(management("/metrics")).containsPattern("tasuki_branch_refused\\S* 1");
    sandbox.killStarter();
    sandbox.startStarter();
    eventually(this::health, "\"commit\":\"" + first, broken);
    assertThat(plan()).isEqualTo(planned);
    assertThat(doctor()).contains(broken, "runbooks/greet.yaml:7");

    String second = merge("runbooks/greet.yaml", RUNBOOK.replace("VERSION", "two") + NIGHTLY);
    eventually(this::slack, "in force again", second);
    eventually(() -> sandbox.api().get("/api/v1/schedules", person()).body(), "greet");
    assertThat(post("runs", planned)).contains("TSK305");
    assertThat(sandbox.slack().fake().messages())
        .filteredOn(message -> message.toString().contains(broken))
        .hasSize(1);

    runs.approve(parked);
    assertThat(runs.awaitEnd(parked).state()).isEqualTo(RunState.DONE);
    assertThat(slack()).contains("Hello from one").doesNotContain("Hello from two");
    assertThat(taro.say("show", parked))
        .contains("commit " + first.substring(0, 12) + " of acme/runbooks:main");
    assertThat(taro.say("reload")).contains("Nothing has changed", second);
    eventually(() -> local("audit", "--kind", "runbooks", "--output", "json"), first, second);
    assertThat(journal())
        .anyMatch(line -> line.contains("\"kind\":\"start\"") && line.contains(first));
    assertThat(local("runbooks")).contains("Greet the team");
  }

  /** The starter's token belongs to a user who may only read the private repository. */
  private void follow() throws IOException {
    gitea.call("POST /orgs", Map.of("username", "acme"));
    gitea.call(
        "POST /orgs/acme/repos",
        Map.of("name", "runbooks", "private", true, "auto_init", true, "default_branch", "main"));
    Path token = folder.resolve("read.token");
    SecretFile.replace(token, gitea.addUser("starter"));
    gitea.call("PUT " + REPOSITORY + "/collaborators/starter", Map.of("permission", "read"));
    String settings =
        "runbooks: { repository: team, branch: main, token: \"file:%s\", every: 2s }"
            .formatted(token);
    String system =
        "  forge: { kind: gitea, url: \"%s\", repositories: { team: { project: acme/runbooks } } }\n"
            .formatted(gitea.url());
    sandbox.configure(yaml ->
        yaml.replace("runbooks: []", settings).replace("\nsystems:\n", "\nsystems:\n" + system));
    sandbox.startApplications();
  }

  /** Merges a pull request that writes this file, and returns the commit. */
  private String merge(String path, String text) {
    String file = REPOSITORY + "/contents/" + path;
    Map<String, String> change = new TreeMap<>();
    change.put("content", Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
    change.put("new_branch", "change-" + ++merged);
    if (merged > 1) {
      change.put("sha", gitea.call("GET " + file, Map.of()).path("sha").asText());
    }
    gitea.call((merged > 1 ? "PUT " : "POST ") + file, change);
    gitea.call(
        "POST " + REPOSITORY + "/pulls",
        Map.of("base", "main", "head", "change-" + merged, "title", "Change the runbook"));
    String request = REPOSITORY + "/pulls/" + merged;
    eventually(() -> gitea.call("GET " + request, Map.of()).toString(), "\"mergeable\":true");
    gitea.call("POST " + request + "/merge", Map.of("Do", "merge"));
    return gitea.call("GET " + request, Map.of()).path("merge_commit_sha").asText();
  }

  private StartRequest plan() {
    Optional<String> target = Optional.of(sandbox.clusterName());
    StartRequest request =
        new StartRequest(
            "greet",
            target,
            new TreeMap<>(),
            Optional.of("execute"),
            Optional.of("a test"),
            Optional.empty());
    return request.confirmed(
        target, Json.read(post("plans", request), PlanAnswer.class).definitionDigest());
  }

  private String post(String path, StartRequest request) {
    return sandbox.api().post("/api/v1/" + path, person(), Json.write(request)).body();
  }

  private DemoPerson person() {
    return sandbox.person(DemoPerson.TARO);
  }

  private String health() {
    return management("/health/ready");
  }

  private String management(String path) {
    return new StarterApi("http://127.0.0.1:" + sandbox.ports().starterManagement())
        .get(path, person())
        .body();
  }

  private String slack() {
    return sandbox.slack().fake().messages().toString();
  }

  private List<String> journal() throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = StoredFiles.in(sandbox.folder().resolve("journal/segments"))) {
      for (Path file : files.filter(it -> it.toString().endsWith(".jsonl")).toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines;
  }

  private String doctor() {
    return local("doctor", "--only", "starter");
  }

  private String local(String... arguments) {
    Stream<String> file = Stream.of("--config", sandbox.configuration().toString());
    return Cli.run(Stream.concat(Stream.of(arguments), file).toList()).text();
  }

  private static void eventually(Supplier<String> answer, String... texts) {
    AtomicReference<String> last = new AtomicReference<>("");
    var _ =
        Await.until(
            PATIENCE,
            () -> Stream.of(texts).allMatch(last.updateAndGet(_ -> answer.get())::contains));
    assertThat(last.get()).contains(texts);
  }
}
