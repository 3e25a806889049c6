package dev.tasuki.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runbook.format.RunbookSkeleton;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What is decided before Temporal is needed. These tests have none, so a command ends there with 3.
 */
final class RunFileCommandTest {
  private static final int NO_TEMPORAL = 3;

  @TempDir Path folder;
  private final Map<String, String> environment = new TreeMap<>();

  @BeforeEach
  void writeARunbookAndAKubeconfig() throws IOException {
    Files.writeString(folder.resolve("restart.yaml"), RunbookSkeleton.runbook("restart"));
    environment.put("HOME", folder.toString());
    environment.put(
        "KUBECONFIG", kubeconfig("config", "prod", "https://prod.invalid", "AAAA").toString());
  }

  private Path kubeconfig(String name, String current, String server, String authority)
      throws IOException {
    return Files.writeString(
        folder.resolve(name),
        """
        current-context: %s
        clusters:
          - { name: one, cluster: { server: "%s", certificate-authority-data: %s } }
          - { name: two, cluster: { server: "https://staging.invalid" } }
        users: [{ name: me, user: { token: secret-token } }]
        contexts:
          - { name: prod, context: { cluster: one, user: me, namespace: %s } }
          - { name: staging, context: { cluster: two, user: me } }
        """
            .formatted(current, server, authority, name));
  }

  private CommandRun run(String... more) {
    List<String> line = new ArrayList<>(List.of("run", folder.resolve("restart.yaml").toString()));
    line.addAll(List.of(more));
    return CommandRun.of(environment, line.toArray(String[]::new));
  }

  private CommandRun execute(String name, String... more) {
    return run(
        Stream.concat(
                Stream.of("-p", "namespace=shop", "-p", "name=" + name, "--mode", "execute"),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private Path runs() {
    return folder.resolve(".local/state/tasuki/runs");
  }

  /** The folder of a run of this command that began on the context prod. */
  private Path unfinished() throws IOException {
    Path run = Files.createDirectories(runs().resolve("run-20261122-030000-1"));
    String file = folder.resolve("restart.yaml").toString();
    SortedMap<String, String> parameters =
        new TreeMap<>(Map.of("namespace", "shop", "name", "api"));
    PinnedTarget.Cluster cluster =
        new PinnedTarget.Cluster(
            "prod",
            "prod",
            "config",
            "https://prod.invalid",
            Json.digestOfText("AAAA"),
            List.of(folder.resolve("config").toString()));
    Files.writeString(
        run.resolve("run.json"),
        Json.write(
            new SavedRun(
                SavedRun.FORMAT,
                new Invocation(
                    file,
                    file,
                    Mode.EXECUTE,
                    parameters,
                    new TreeMap<>(),
                    new TreeMap<>(),
                    Optional.empty()),
                Instant.EPOCH,
                "aiko",
                Optional.empty(),
                folder.toString(),
                List.of("restart"),
                List.of("@sre"),
                "",
                new PinnedTarget(
                    Optional.of("prod"),
                    List.of(cluster),
                    Optional.empty(),
                    new TreeMap<>(),
                    false),
                new StartRequest(
                    "restart",
                    Optional.of("prod"),
                    new TreeMap<>(parameters),
                    Optional.of("execute"),
                    Optional.empty(),
                    Optional.empty()),
                Optional.empty(),
                Optional.empty())));
    return run;
  }

  @Test
  void withoutTemporalOneSentenceSaysHowToGetItAndNothingIsLeft() {
    CommandRun run = execute("api");
    assertThat(run.code).isEqualTo(NO_TEMPORAL);
    assertThat(run.err).hasLineCount(1).contains("\"temporal\"", "PATH", "brew install temporal");
    assertThat(runs()).isDirectoryNotContaining("glob:**/run-*");
  }

  @Test
  void aDraftStartsOnlyAsADryRun() throws IOException {
    Files.writeString(
        folder.resolve("restart.yaml"), RunbookSkeleton.runbook("restart") + "draft: true\n");

    CommandRun refused = execute("api", "--yes");

    assertThat(refused.code).isOne();
    assertThat(refused.err).contains("delete its line \"draft: true\"");
    assertThat(run("-p", "namespace=shop", "-p", "name=api").code).isEqualTo(NO_TEMPORAL);
  }

  @Test
  void inCiOnlyAnExecutionNeedsANamedStateFolder() {
    environment.put("CI", "true");
    assertThat(execute("api").code).isEqualTo(2);
    assertThat(execute("api").err).contains("outlives the job", "--state");
    assertThat(run("-p", "namespace=shop", "-p", "name=api").code).isEqualTo(NO_TEMPORAL);
    assertThat(execute("api", "--state", folder.resolve("kept").toString()).code)
        .isEqualTo(NO_TEMPORAL);
    environment.put("CI", "false");
    assertThat(execute("api").code).isEqualTo(NO_TEMPORAL);
  }

  @Test
  void wrongInputIsNamedBeforeAnythingIsStarted() throws IOException {
    assertThat(run("-p", "namespace=shop").err).contains("parameter name is missing");
    assertThat(execute("api", "--context", "qa").err).contains("qa", "prod, staging");
    assertThat(execute("api", "--target", "qa").err)
        .contains("no tasuki.yml declares the cluster \"qa\"");
    assertThat(execute("api", "--approve", "3f2a").code).isEqualTo(2);
    assertThat(execute("api", "--answer", "retry").err).contains("DIGEST=WORD");
    assertThat(execute("api", "--approve", "3f2a9c1b", "--abort", "undo").err).contains("only one");
    assertThat(execute("api", "--set", "name=web").err).contains("write -p");
    Files.writeString(
        folder.resolve("restart.yaml"),
        RunbookSkeleton.runbook("restart").replace("kubernetes.get", "kubernetes.got"));
    assertThat(execute("api").err).contains("nothing was started", "kubernetes.got");
    Files.delete(folder.resolve("restart.yaml"));
    assertThat(execute("api").err).contains("there is no file");
  }

  @Test
  void anApprovalWithoutAnUnfinishedRunStartsNone() {
    CommandRun run = execute("api", "--approve", "3f2a9c1b0d4e");
    assertThat(run.code).isOne();
    assertThat(run.err).contains("no unfinished run");
  }

  @Test
  void aContinuedRunKeepsItsContextAndItsNamespaceAndCopiesNoCredential() throws IOException {
    Path run = unfinished();
    environment.put(
        "KUBECONFIG", kubeconfig("moved", "staging", "https://prod.invalid", "AAAA").toString());

    assertThat(execute("api").code).isEqualTo(NO_TEMPORAL);

    LocalRun.Cluster cluster = LocalRun.read(run.resolve("local.json")).clusters().getFirst();
    assertThat(cluster.context()).isEqualTo("prod");
    assertThat(cluster.kubeconfig()).hasSize(2).endsWith(folder.resolve("moved").toString());
    assertThat(Path.of(cluster.kubeconfig().getFirst()))
        .content()
        .contains(
            "\"current-context\":\"prod\"", "\"namespace\":\"config\"", "https://prod.invalid")
        .doesNotContain("secret-token");
  }

  @ParameterizedTest
  @CsvSource({"https://other.invalid, AAAA", "https://prod.invalid, BBBB"})
  void aContextThatNowLeadsToAnotherClusterIsRefused(String server, String authority)
      throws IOException {
    Path run = unfinished();
    var _ = kubeconfig("config", "prod", server, authority);

    CommandRun refused = execute("api");

    assertThat(refused.code).isOne();
    assertThat(refused.err).contains("belongs to the cluster at https://prod.invalid");
    assertThat(run.resolve("run.json")).exists();
  }

  @Test
  void theSameRunbookWaitsForAnUnfinishedRunOnlyOnItsTarget() throws IOException {
    var _ = unfinished();
    assertThat(execute("web").err)
        .contains("is unfinished", "-p name=api -p namespace=shop --mode execute");
    assertThat(execute("web", "--context", "staging").code).isEqualTo(NO_TEMPORAL);
    assertThat(run("-p", "namespace=shop", "-p", "name=web").code).isEqualTo(NO_TEMPORAL);
  }

  @Test
  void aDamagedOrIncompleteFolderIsNeverTakenForAFreshStart() throws IOException {
    Path run = unfinished();
    Files.writeString(run.resolve("run-id"), "restart:prod:7f3ak29q5d\n");
    assertThat(execute("api").err).contains("has lost its database");
    Files.writeString(run.resolve("run.json"), "{\"format\":1,\"invo");
    assertThat(execute("api").err).contains("run.json is damaged");
    assertThat(run).isDirectory();
  }
}
