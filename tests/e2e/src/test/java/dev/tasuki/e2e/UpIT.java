package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page "Your first runbook" and then a scenario and a drill, as a new user types them. */
@OnlyInLongSuite
@Tag(LongSuite.TEMPORAL)
final class UpIT {
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final String DRILL =
      """
      drill: first
      objective: Find the sandbox's incident
      target: prod-a
      abort-word: sunflower
      injects: [{ at: 0s, alert: { title: Checkout is slow } }]
      """;

  @TempDir Path folder;
  private final Map<String, String> exported = new TreeMap<>(Map.of("COLUMNS", "80"));

  private String tasuki(String... arguments) {
    Cli.Said said = Cli.run(List.of(arguments), exported);
    assertThat(said.code()).as("%s: %s", List.of(arguments), said.text()).isZero();
    return said.text();
  }

  private String printed() {
    try {
      return Files.readString(folder.resolve("up.log"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String found(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
    return matcher.group(1);
  }

  @Test
  void aRunbookGoesFromNewThroughATestToARunInTheSandbox() throws Exception {
    Path runbooks = folder.resolve("runbooks");
    writeAndTest(runbooks);
    Path settings = Files.writeString(folder.resolve("tasuki.yml"), "clusters: { real: {} }\n");
    Process up =
        Cli.command(
                List.of("up", "--runbooks", runbooks.toString(), "--settings", settings.toString()),
                // The settings of a real installation must not reach the sandbox.
                Map.of(
                    "TASUKI_TEMPORAL_NAMESPACE", "real", "TASUKI_CLUSTERS_PROD_A_CONTEXT", "real"))
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("up.log").toFile())
            .start();
    try {
      var _ = Await.until(PATIENCE, () -> !up.isAlive() || printed().contains("Ctrl-C"));
      exported.put("TASUKI_SERVER", found("export TASUKI_SERVER=(\\S+)", printed()));
      exported.put(
          "TASUKI_TOKEN",
          Files.readString(Path.of(found("export TASUKI_TOKEN=\\$\\(cat (.*)\\)", printed()))));
      editAndRun(runbooks.resolve("node-drain.yaml"));
      String link = found("(http\\S+/console/open\\S+)", printed());
      Visitor visitor = new Visitor(link);
      assertThat(visitor.follow(visitor.post(link, "")).text()).contains("Inbox", "hanako");

      pastedCommandsChangeTheDeployment();
      aFailedNodeIsFoundFromItsWorkload();
      assertThat(Cli.run(List.of("up", "scenario", "crashloop"), exported).text())
          .contains("tasuki up --kubernetes real");
      tasuki("drill", "start", Files.writeString(folder.resolve("drill.yaml"), DRILL).toString());
      assertThat(Await.until(PATIENCE, () -> tasuki("incident", "list").contains("Checkout")))
          .isTrue();
      trySettings(settings, runbooks);

      up.descendants()
          .filter(part -> part.info().commandLine().orElse("").contains("start-dev"))
          .findFirst()
          .orElseThrow()
          .destroyForcibly();
      assertThat(up.waitFor()).isEqualTo(3);
      assertThat(printed()).contains("Temporal server has ended");
    } finally {
      List<ProcessHandle> parts =
          Stream.concat(Stream.of(up.toHandle()), up.descendants()).toList();
      parts.forEach(ProcessHandle::destroyForcibly);
      parts.forEach(part -> part.onExit().join());
    }
  }

  private void pastedCommandsChangeTheDeployment() throws IOException {
    String page = Files.readString(TestingTasuki.home().resolve("docs/start/scenarios.md"));
    Path pasted =
        Files.writeString(
            folder.resolve("pasted"), found("(?s)```text\n(kubectl .*?\n)\\.\n", page));
    String run =
        found(
            "Started (\\S+)",
            tasuki("do", "--target=prod-a", "--reason=Load", "--yes", pasted.toString()));
    approveAsHanako(run);
    assertThat(tasuki("show", run, "--watch")).contains("[done]", "from 3 to 6 replicas");
  }

  private void aFailedNodeIsFoundFromItsWorkload() {
    String run = found("tasuki show (\\S+)", tasuki("up", "scenario", "node"));
    assertThat(Await.until(PATIENCE, () -> tasuki("failures").contains("tasuki fix "))).isTrue();
    assertThat(tasuki("show", run))
        .contains("Node/ip-10-0-1-", "StatefulSet/orders has 1 of 2 pods available")
        .doesNotContainIgnoringCase("could not");
    List<String> ofCluster =
        List.of("start", "cluster-diagnose", "--target", "prod-a", "--mode", "diagnose", "--watch");
    assertThat(Cli.run(ofCluster, exported).text())
        .contains("kubectl describe Node/ip-10-0-1-", "Replace the node ip-10-0-1-");
  }

  private void writeAndTest(Path runbooks) throws IOException {
    List<String> blocks =
        Pattern.compile("(?s)```yaml\n(.*?)```")
            .matcher(Files.readString(TestingTasuki.home().resolve("docs/start/first-runbook.md")))
            .results()
            .map(block -> block.group(1))
            .toList();
    tasuki("new", "node-drain", "--folder", runbooks.toString());
    Files.writeString(
        runbooks.resolve("node-drain.yaml"), String.join("", blocks.subList(0, blocks.size() - 1)));
    Files.writeString(runbooks.resolve("node-drain.test.yaml"), blocks.getLast());
    assertThat(tasuki("check", runbooks.toString())).contains("no problems");
    tasuki("test", runbooks.toString());
  }

  private void editAndRun(Path runbook) throws IOException {
    String node = found("has the nodes ([^,]+),", printed());
    Files.writeString(runbook, Files.readString(runbook).replace("Evict everything", "Move all"));
    assertThat(tasuki("plan", "node-drain", "-p", "node=" + node)).contains("Move all");
    Files.writeString(runbook, Files.readString(runbook) + "  - id: [half\n");
    assertThat(Await.until(PATIENCE, () -> printed().contains("Correct these errors"))).isTrue();
    assertThat(printed())
        .containsPattern("node-drain.yaml:\\d+:9: error")
        .doesNotContain("node-drain.test.yaml");

    String run =
        found(
            "Started (\\S+)",
            tasuki("start", "node-drain", "-p", "node=" + node, "--mode", "execute", "--yes"));
    approveAsHanako(run);
    assertThat(tasuki("show", run, "--watch").lines())
        .anyMatch(row -> row.contains("[done]"))
        .allMatch(row -> row.length() <= 80 || row.strip().matches("http://\\S+"));
  }

  private void approveAsHanako(String run) {
    assertThat(
            Await.until(
                PATIENCE,
                () -> Cli.run(List.of("show", run), exported).text().contains("Approval request")))
        .isTrue();
    String digest = found("Digest +(\\w+)", tasuki("show", run, "--details"));
    tasuki(
        "approve", run, "--digest", digest, "--credentials", found("a token +(\\S+)", printed()));
  }

  private void trySettings(Path settings, Path runbooks) throws IOException {
    assertThat(printed()).contains("does not take these sections: clusters");
    Files.writeString(settings, "systems: { flags: { kind: htp } }\n");
    assertThat(Await.until(PATIENCE, () -> printed().contains("your file of settings"))).isTrue();
    assertThat(printed()).contains("htp");

    List<String> asked = new CopyOnWriteArrayList<>();
    try (LoopbackHttp flags =
        LoopbackHttp.start(
            0,
            request -> {
              asked.add(request.path());
              return Optional.of(LoopbackHttp.Response.json(200, Map.of()));
            })) {
      Files.writeString(
          runbooks.resolve("flag-read.yaml"),
          """
          runbook: flag-read
          title: Read a flag
          category: workload
          owner: "@team"
          target: cluster
          parameters:
            flag: { type: name, default: usual, description: The flag }
          steps:
            - id: read
              action: http.request
              with: { system: flags, method: GET, path: "/flags/{flag}", params: { flag: "${params.flag}" } }
          """);
      Files.writeString(
          settings,
          """
          systems:
            flags: { kind: http, url: "%s", requests: [{ method: GET, path: "/flags/{flag}" }] }
          runbook-settings:
            flag-read: { parameters: { flag: ours } }
          """
              .formatted(flags.url()));
      assertThat(Await.until(PATIENCE, () -> printed().contains("really call them: flags")))
          .as(this::printed)
          .isTrue();

      tasuki("start", "flag-read", "--mode", "diagnose", "--watch");
      assertThat(asked).contains("/flags/ours");
    }
  }
}
