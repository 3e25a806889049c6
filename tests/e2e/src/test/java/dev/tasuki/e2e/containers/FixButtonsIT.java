package dev.tasuki.e2e.containers;

import static dev.tasuki.e2e.containers.InstallShell.command;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.console.FirstPage;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new user follows the install page on real nodes, and presses the buttons of four faults, side
 * by side. The fixes watch their workloads for as long as they do by default, unless {@code
 * -Dtasuki.steady=1m} shortens that.
 *
 * <p>The alerts have the names and labels of kube-prometheus, and fire at once. KubePodCrashLooping
 * fires on a failed scrape here; {@link AlertChainIT} has kube-state-metrics.
 */
@OnlyInLongSuite
@ExtendWith(NeedsContainers.class)
@Tag(LongSuite.BUTTONS)
final class FixButtonsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final Duration WATCHED = Duration.ofMinutes(15);
  private static final String SERVES =
      "mkdir /w; echo ok 1 >/w/metrics; exec httpd -f -p 8080 -h /w";
  private static final String CRASHES = "echo 'panic: the setting TAX_RATE is missing' >&2; exit 2";

  /** The container outlives the kill by a second, or containerd may miss its reason. */
  private static final String NEEDS_72_MI =
      "dd if=/dev/zero of=/dev/null bs=72M count=1 || { sleep 1; exit 137; }; " + SERVES;

  private static final String API =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        strategy: { type: Recreate }
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - name: api
                image: "127.0.0.1:5000/app:%s"
                command: [sh, -c, "%s"]
                ports: [{ containerPort: 8080 }]
                readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 5, timeoutSeconds: 10 }
                resources: { limits: { memory: 64Mi } }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec: { selector: { app: api }, ports: [{ port: 8080 }] }
      """;
  private static final String TARGET_DOWN =
      """
      { alert: TargetDown, labels: { severity: warning }, \
      expr: '100 * count(up{namespace=~"maps|mail"} == 0) by (job, namespace, service) / count(up) by (job, namespace, service) > 10' }\
      """;
  private static final String CONTAINER = "/spec/template/spec/containers/0";
  private static final List<Fault> FAULTS =
      List.of(
          new Fault("shop", "Deployment/api", CONTAINER + "/image", "127.0.0.1:5000/app:v1"),
          new Fault("books", "Deployment/api", CONTAINER + "/resources/limits/memory", "96Mi"),
          new Fault("maps", "Service/api", "/spec/selector/app", "api"),
          new Fault("mail", "Deployment/api", "/spec/replicas", "1"));

  /** The object at fault, and the value that its fix must leave in a field. */
  private record Fault(String namespace, String object, String field, String fixed) {
    String row() {
      return namespace + "/" + object;
    }
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path folder;

  @AutoClose private static ContainerCluster cluster;
  private static Kubectl kubectl;
  private static InstallShell shell;
  private static Path here;

  @BeforeAll
  static void breakFourWorkloads() throws IOException {
    here = Files.createDirectory(folder.resolve("laptop"));
    Path release = InstallShell.unpack(folder);
    cluster = NeedsContainers.cluster(folder);
    kubectl = cluster.kubectl();
    shell = new InstallShell(folder, release, kubectl);
    List<String> healthy = List.of("shop", "maps", "mail");
    healthy.forEach(name -> kubectl.apply(name, API.formatted("v1", SERVES)));
    kubectl.apply("books", API.formatted("v1", NEEDS_72_MI));
    healthy.forEach(name -> kubectl.awaitCondition(name, "deployment/api", "Available"));
    kubectl.apply("shop", API.formatted("v2", CRASHES));
    kubectl.run("--namespace=maps", "set", "selector", "service/api", "app=api-server");
    kubectl.run("--namespace=mail", "scale", "deployment/api", "--replicas=0");
    AlertingPod.start(
        kubectl,
        FAULTS.stream().map(Fault::namespace).toList(),
        "service",
        List.of(crashLooping("shop", "Error"), crashLooping("books", "OOMKilled"), TARGET_DOWN));
  }

  /** The rule for the pod of a namespace, once its kubelet has restarted it for this reason. */
  private static String crashLooping(String namespace, String reason) {
    JsonNode pods =
        kubectl.await(
            namespace,
            "pods",
            it ->
                it.at("/items/0/status/containerStatuses/0/lastState/terminated/reason")
                    .asText()
                    .equals(reason));
    return """
    { alert: KubePodCrashLooping, expr: 'max by (namespace) (up{namespace="%s"}) == 0', \
    labels: { severity: warning, job: kube-state-metrics, pod: %s, container: api, reason: CrashLoopBackOff } }\
    """
        .formatted(namespace, pods.at("/items/0/metadata/name").asText());
  }

  @Test
  void afterStepThreeEachButtonLeadsToAVerifiedFix() throws IOException {
    List<String> commands = command("tasuki init").lines().toList();
    System.out.println(shell.type(here, commands.getFirst() + " --yes"));
    shortenWatchesIfAsked();
    ChildProcess server = shell.start(here, commands.get(1), "Tasuki runs at");
    try {
      FirstPage page = new FirstPage(shell.site(), shell.type(here, commands.getLast()));
      for (Fault fault : FAULTS) {
        System.out.println(page.awaitRow(fault.row(), command("tasuki allow")));
      }

      shell.allow(here, server);
      List<String> fixes = FAULTS.stream().map(fault -> page.press(fault.row())).toList();
      assertThat(fixes)
          .as("the pages that the buttons lead to")
          .allMatch(it -> it.startsWith("/console/runs/"));
      for (String fix : fixes) {
        await(List.of(fix), PATIENCE, run -> !run.open().approvals().isEmpty());
        page.approve(fix);
      }
      await(fixes, WATCHED, run -> run.results().verified().orElse(false));
    } finally {
      System.out.println("The server's log is " + server.log());
      server.stop(PATIENCE);
    }
    for (Fault fault : FAULTS) {
      assertThat(kubectl.get(fault.namespace(), fault.object()).at(fault.field()).asText())
          .as(fault.row())
          .isEqualTo(fault.fixed());
      assertThat(
              kubectl.run(
                  "get",
                  "--raw=/api/v1/namespaces/"
                      + fault.namespace()
                      + "/services/api:8080/proxy/metrics"))
          .contains("ok 1");
    }
  }

  private static void shortenWatchesIfAsked() throws IOException {
    String steady = System.getProperty("tasuki.steady", "");
    if (!steady.isEmpty()) {
      Files.writeString(
          here.resolve("tasuki.yml"),
          """
          runbook-settings:
            workload-diagnose: { parameters: { steady: %1$s } }
            pod-crashloop-recover: { parameters: { steady: %1$s } }
          """
              .formatted(steady),
          StandardOpenOption.APPEND);
    }
  }

  /**
   * Fails as soon as one of the runs has ended otherwise or needs a user, and then shows them all.
   */
  private static void await(List<String> pages, Duration atMost, Predicate<RunView> wanted)
      throws IOException {
    String token = Files.readString(here.resolve("secrets/aiko.token")).strip();
    List<RunView> runs = new ArrayList<>();
    var _ =
        Await.until(
            atMost,
            () -> {
              runs.clear();
              pages.forEach(page -> runs.add(read(page, token)));
              return runs.stream().allMatch(wanted)
                  || runs.stream().filter(wanted.negate()).anyMatch(FixButtonsIT::hasStopped);
            });
    RunText text = new RunText(new RunText.Style(Locale.ENGLISH, false, ZoneOffset.UTC));
    assertThat(runs.stream().allMatch(wanted))
        .withFailMessage(() ->
            runs.stream()
                .map(run -> text.render(run, Instant.now()))
                .collect(Collectors.joining("\n")))
        .isTrue();
    runs.forEach(run -> System.out.println(text.brief(run)));
  }

  /** An approval request counts only if it is a second one. */
  private static boolean hasStopped(RunView run) {
    return run.state().ended()
        || !run.open().held().isEmpty()
        || !run.open().forms().isEmpty()
        || (!run.open().approvals().isEmpty() && !run.answers().isEmpty());
  }

  private static RunView read(String page, String token) {
    Visitor.Seen answer =
        new Visitor(shell.site())
            .get(page.replace("/console/", "/api/v1/"), "Authorization", "Bearer " + token);
    assertThat(answer.status()).as(answer.html()).isEqualTo(200);
    return Json.read(answer.html(), RunPage.class).view();
  }
}
