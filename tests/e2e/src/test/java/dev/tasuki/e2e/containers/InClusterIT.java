package dev.tasuki.e2e.containers;

import static dev.tasuki.e2e.containers.HelmRelease.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.ManualStart;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.testing.SampleAlert;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tasuki runs in the cluster that it looks after: the image of the Dockerfile, installed by the
 * chart, with a worker and a starter on each of two nodes. Temporal and the fakes run beside it.
 */
@OnlyInLongSuite
@ExtendWith(NeedsContainers.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.IN_CLUSTER)
final class InClusterIT {
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  @TempDir private static Path folder;
  @AutoClose private static Sandbox sandbox;
  private static ContainerCluster cluster;
  private static Kubectl kubectl;
  private static HelmRelease release;
  private static String notes;

  @BeforeAll
  static void install() throws IOException {
    sandbox = Sandbox.prepare(NeedsContainers.sandboxOptions(folder));
    cluster = ContainerCluster.of(sandbox.kubernetes());
    kubectl = cluster.kubectl();
    release = new HelmRelease(sandbox, folder);
    notes = release.install();
    awaitAllPods();
  }

  /** They end with the cluster, and a failure cannot be understood without them. */
  @AfterAll
  static void printPodsAndLogs() {
    System.out.println(attempt("get", "pods,events", "--output=wide").text());
    System.out.println(
        attempt("logs", "--selector=app.kubernetes.io/name=tasuki", "--prefix", "--tail=60")
            .text());
  }

  @Test
  void theCommandsThatHelmPrintsFindNothingButTheMissingRightsForKarpenter() {
    List<String> commands =
        notes
            .lines()
            .map(String::strip)
            .filter(line -> line.matches("kubectl .* exec .*"))
            .toList();

    assertThat(commands).hasSize(3);
    assertThat(typed(commands.get(0)).ofSuccess()).doesNotContain("./tasuki");
    assertThat(typed(commands.get(1)).ofSuccess()).contains("can be read and written");
    // As the notes say, the default roles for reading and for changing leave out Karpenter.
    assertThat(typed(commands.get(2)).text())
        .contains("can be read and written", "2 problems found")
        .contains(
            "(lacks \"get nodeclaims.karpenter.sh\")",
            "(lacks \"delete nodeclaims.karpenter.sh\")");
  }

  @Test
  void aRunbookAndAPlugInFromConfigMapsRunWithTheIdentityOfThePod() {
    try (ChildProcess _ = forward("service/tasuki-starter")) {
      String run = ManualStart.execute(sandbox, "our-own", Map.of(), "to try the plug-in");

      assertThat(Json.write(await(run, view -> view.state() == RunState.DONE)))
          .contains("Kubernetes is at v1.");
    }
  }

  @Test
  void theImageHasThePlugInsOfTheArchivesFolder() {
    String listed =
        attempt(
                "exec",
                "deployment/tasuki-starter",
                "--",
                "java",
                "--module-path=/opt/tasuki/plugins",
                "--list-modules")
            .ofSuccess();

    assertThat(listed).contains("/opt/tasuki/plugins/team.jar");
  }

  @Test
  void anUpgradeRevokesATokenInThePodsThatRun() throws IOException {
    List<String> before = pods(_ -> true);
    DemoPerson taro = sandbox.person(DemoPerson.TARO);
    try (ChildProcess _ = forward("service/tasuki-starter")) {
      assertThat(sandbox.api().get("/api/v1/runbooks", taro).status()).isEqualTo(200);

      release.upgrade(config -> config.withObject("/people/members/taro").remove("tokens"));
      attempt("annotate", "pods", "--all", "--overwrite", "reloaded=1").ofSuccess();

      var _ =
          Await.until(PATIENCE, () -> sandbox.api().get("/api/v1/runbooks", taro).status() != 200);
      assertThat(sandbox.api().get("/api/v1/runbooks", taro).status()).isEqualTo(401);
    }
    assertThat(pods(_ -> true)).isEqualTo(before);
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aNodeThatDiesWithHalfOfTasukiIsReplacedWhileTheOtherWorkerIsDeleted() {
    String node = sandbox.makeNodeUnhealthy();
    cluster.node(node).powerOff();
    assertThat(pods(pod -> nodeOf(pod).equals(node))).hasSize(2);
    String starter = survivor("starter", node);
    String worker = survivor("worker", node);

    RunView end;
    try (ChildProcess _ = forward(starter)) {
      String run = alert(node);
      await(run, view -> !view.open().approvals().isEmpty());
      assertThat(
              Await.until(
                  PATIENCE, () -> sandbox.slack().approve(sandbox.person(DemoPerson.HANAKO))))
          .isTrue();
      // The drain has evicted them, and now waits for a kubelet that will never end them.
      kubectl.await(NAMESPACE, "pods", list -> !list.findValues("deletionTimestamp").isEmpty());
      attempt("delete", worker).ofSuccess();
      assertThat(terminations()).isEmpty();
      end = await(run, view -> view.state().ended());
    }

    assertThat(end.state()).as(end.progress().now()).isEqualTo(RunState.DONE);
    assertThat(terminations()).hasSize(1);
    assertThat(sandbox.kubernetes().node(node)).isEmpty();
    awaitAllPods();
    attempt("exec", starter, "--", "java", "@tasuki", "audit", "verify").ofSuccess();
  }

  private static String alert(String node) {
    String alert =
        SampleAlert.nodeNotReady(
            sandbox.clusterName(),
            node,
            "firing",
            Instant.now(),
            new TreeMap<>(Map.of("tasuki_patience", "5s", "tasuki_steady", "5s")));
    return sandbox.sendAlert(alert).runs().getFirst();
  }

  /** A run that ends or is held before it is as wanted fails the test at once. */
  private static RunView await(String run, Predicate<RunView> wanted) {
    Predicate<RunView> stops =
        wanted.or(view -> view.state().ended() || !view.open().held().isEmpty());
    List<RunView> seen = new ArrayList<>();
    var _ =
        Await.until(
            PATIENCE,
            () -> {
              view(run).ifPresent(seen::add);
              return !seen.isEmpty() && stops.test(seen.getLast());
            });
    assertThat(seen).as("answers of a worker").isNotEmpty();
    RunView view = seen.getLast();
    assertThat(wanted.test(view))
        .as("%s %s %s", view.progress().now(), view.open().held(), view.steps())
        .isTrue();
    return view;
  }

  /** Empty while no worker answers. */
  private static Optional<RunView> view(String run) {
    String path = "/api/v1/runs/" + URLEncoder.encode(run, StandardCharsets.UTF_8);
    StarterApi.Answer answer = sandbox.api().get(path, sandbox.person(DemoPerson.HANAKO));
    if (answer.status() >= 500) {
      return Optional.empty();
    }
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    return Optional.of(Json.read(answer.body(), RunPage.class).view());
  }

  /** To the port at which the sandbox and its Slack expect the starter. */
  private static ChildProcess forward(String target) {
    List<String> command =
        kubectl.command(
            "--namespace=" + NAMESPACE,
            "port-forward",
            target,
            sandbox.ports().starter() + ":8080");
    return ChildProcess.start(
            new ChildProcess.Launch(
                "kubectl", command, new TreeMap<>(), folder.resolve("forward.log")))
        .awaitReady(PATIENCE, InClusterIT::starterAnswers);
  }

  private static boolean starterAnswers() {
    try {
      return sandbox.api().get("/api/v1/runbooks", sandbox.person(DemoPerson.JIRO)).status() > 0;
    } catch (RunbookException notYet) {
      return false;
    }
  }

  private static String survivor(String container, String deadNode) {
    return pods(pod ->
            pod.at("/spec/containers/0/name").asText().equals(container)
                && !nodeOf(pod).equals(deadNode))
        .getFirst();
  }

  private static List<String> pods(Predicate<JsonNode> wanted) {
    return kubectl
        .get(NAMESPACE, "pods")
        .path("items")
        .valueStream()
        .filter(wanted)
        .map(pod -> "pod/" + pod.at("/metadata/name").asText())
        .toList();
  }

  private static String nodeOf(JsonNode pod) {
    return pod.at("/spec/nodeName").asText();
  }

  private static List<Effect> terminations() {
    return sandbox.aws().effects().effects().stream()
        .filter(effect -> effect.verb().equals("TerminateInstanceInAutoScalingGroup"))
        .toList();
  }

  private static void awaitAllPods() {
    Predicate<JsonNode> restarted =
        pod -> pod.at("/status/containerStatuses/0/restartCount").asInt() > 0;
    var _ = Await.until(PATIENCE, () -> readyPods() == 4 || !pods(restarted).isEmpty());
    assertThat(pods(restarted)).as("restarted").isEmpty();
    assertThat(readyPods()).as("Ready pods").isEqualTo(4);
  }

  private static int readyPods() {
    return kubectl
        .get(NAMESPACE, "deployments")
        .path("items")
        .valueStream()
        .mapToInt(deployment -> deployment.at("/status/readyReplicas").asInt())
        .sum();
  }

  private static ProgramOutput typed(String command) {
    return ProgramOutput.of(kubectl.command(command.substring("kubectl ".length()).split(" ")));
  }

  private static ProgramOutput attempt(String... arguments) {
    return ProgramOutput.of(
        kubectl.command(
            Stream.concat(Stream.of("--namespace=" + NAMESPACE), Stream.of(arguments))
                .toArray(String[]::new)));
  }
}
