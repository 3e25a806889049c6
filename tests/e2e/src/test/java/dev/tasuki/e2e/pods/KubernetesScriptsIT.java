package dev.tasuki.e2e.pods;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.SecretSearch;
import dev.tasuki.e2e.containers.NeedsContainers;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts in Jobs and in running pods, with real kubelets, a real Temporal and a real worker. */
@ExtendWith(NeedsContainers.class)
@OnlyInLongSuite
@Tag(LongSuite.SCRIPTS_KUBERNETES)
final class KubernetesScriptsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final List<String> PLACES = List.of("job", "pod");
  private static final String ENDLESS = "98765";

  @TempDir private static Path folder;
  @AutoClose private static Sandbox sandbox;
  @AutoClose private static ScriptCluster cluster;
  private static Recovery runs;

  enum Interruption {
    CONNECTION_CUT,
    WORKER_KILLED,
    TEMPORAL_KILLED
  }

  @BeforeAll
  static void start() throws IOException {
    sandbox = Sandbox.prepare(NeedsContainers.sandboxOptions(folder));
    cluster = new ScriptCluster(sandbox);
    cluster.start();
    runs = Recovery.watching(sandbox);
  }

  @BeforeEach
  void awaitWorkload() {
    cluster.kubectl("rollout", "status", "deployment/web");
  }

  @ParameterizedTest
  @EnumSource
  void aScriptRunsOnceWhicheverRequestIsInterrupted(Interruption interruption) {
    // A held request times out, so there are only a few at a time.
    interrupt(interruption, ScriptRequest.CREATE, ScriptRequest.RESERVE);
    interrupt(interruption, ScriptRequest.START);
    interrupt(interruption, ScriptRequest.OBSERVE, ScriptRequest.CLEAN_UP);
  }

  private static void interrupt(Interruption interruption, ScriptRequest... requests) {
    Set<String> caught = ConcurrentHashMap.newKeySet();
    List<Barrier> barriers = new ArrayList<>();
    Map<String, String> runsByFile = new LinkedHashMap<>();
    try {
      for (String runner : PLACES) {
        for (ScriptRequest request : requests) {
          for (Moment moment : Moment.values()) {
            if (runner.equals("job") || request != ScriptRequest.CREATE) {
              barriers.add(request.hold(cluster.relay, runner, moment, caught));
              String file = runner + "-" + UUID.randomUUID();
              runsByFile.put(file, begin("append-" + runner, Map.of("file", file)));
            }
          }
        }
      }
      runsByFile.values().forEach(runs::approve);
      barriers.forEach(barrier -> barrier.awaitReached(PATIENCE));
      switch (interruption) {
        case CONNECTION_CUT -> barriers.forEach(Barrier::drop);
        case WORKER_KILLED -> {
          sandbox.killWorker();
          barriers.forEach(Barrier::drop);
          sandbox.startWorker();
        }
        case TEMPORAL_KILLED -> {
          sandbox.killTemporal();
          barriers.forEach(Barrier::release);
          sandbox.startTemporal();
        }
      }
    } finally {
      barriers.forEach(Barrier::close);
    }
    runsByFile.forEach((file, run) -> {
      assertThat(outputs(run)).containsEntry("code", "3");
      assertThat(cluster.ledger(file).lines()).as("%s at %s", file, List.of(requests)).hasSize(1);
    });
    awaitNothingLeft();
  }

  @ParameterizedTest
  @CsvSource({"job, deleted", "job, job-deleted", "job, evicted", "pod, deleted", "pod, restarted"})
  void aRunAsksIfItsContainerIsLost(String runner, String loss) {
    String file = runner + "-" + loss;
    String run = approved("append-" + runner, Map.of("file", file, "seconds", ENDLESS));
    String pod = awaitLine(file);

    switch (loss) {
      case "deleted" -> cluster.kubectl("delete", "pod", pod);
      case "job-deleted" -> cluster.kubectl("delete", "jobs", "--selector=tasuki.dev/script");
      case "evicted" -> cluster.evict(pod);
      default ->
          cluster.kubectl("exec", pod, "--", "sh", "-c", "(sleep 1; kill 1) >/dev/null 2>&1 &");
    }

    HeldStep held = held(run);
    assertThat(held.unknown()).as(held.why()).isTrue();
    assertThat(cluster.ledger(file).lines()).hasSize(1);
    cluster.awaitNoJob();
    if (loss.equals("restarted")) {
      // The script's files stay in the pod if its container was down when the run cleaned up.
      cluster.kubectl("delete", "pod", pod);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "pod"})
  void anAbortEndsTheScriptAndItsChildren(String runner) {
    String file = runner + "-aborted";
    String run = approved("append-" + runner, Map.of("file", file, "seconds", ENDLESS));
    String pod = awaitLine(file);
    assertThat(
            Await.until(PATIENCE, () -> cluster.kubectl("exec", pod, "--", "ps").contains(ENDLESS)))
        .isTrue();

    try (Barrier stopped =
        ScriptRequest.CLEAN_UP.hold(cluster.relay, runner, Moment.BEFORE_EFFECT, new HashSet<>())) {
      runs.abort(run);
      stopped.awaitReached(PATIENCE);
      assertThat(cluster.kubectl("exec", pod, "--", "ps")).doesNotContain(ENDLESS);
    }

    assertThat(runs.awaitEnd(run).state()).isEqualTo(RunState.ABORTED);
    awaitNothingLeft();
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "pod"})
  void valuesArriveUnchangedAndKubernetesSeesNoSecret(String runner) throws IOException {
    String value = "it's \"障害\" $(HOME) $$(HOME) $(touch /ledger/ran) `id` \\n\n'; exit 9 #\n* %s";
    String made = ScriptCluster.PASSWORD.toUpperCase(Locale.ROOT);
    Map<String, String> places = new TreeMap<>();
    String run;
    try (Barrier ended =
        ScriptRequest.OBSERVE.hold(cluster.relay, runner, Moment.AFTER_EFFECT, new HashSet<>())) {
      run = approved("values-" + runner, Map.of("value", value));
      ended.awaitReached(PATIENCE);
      places.put("objects", cluster.kubectl("get", "jobs,pods,events", "--output=json"));
      places.put(
          "container logs",
          cluster.kubectl(
              "logs",
              "--tail=-1",
              "--selector=" + (runner.equals("job") ? "tasuki.dev/script" : "app=web")));
    }

    outputs(run);

    assertThat(cluster.ledger("value-" + runner)).isEqualTo(value + "|$(HOME) $$ ${HOME}");
    assertThat(cluster.onNode("ls /var/lib/ledger").lines()).doesNotContain("ran");
    assertThat(cluster.ledger("secret-" + runner)).isEqualTo(made);
    places.put("requests", cluster.relay.audited());
    places.putAll(SecretSearch.places(sandbox));
    SecretSearch.assertNowhere(Map.of("given", ScriptCluster.PASSWORD, "made", made), places);
    awaitNothingLeft();
  }

  @ParameterizedTest
  @ValueSource(strings = {"previewed-job", "planned-pod"})
  void aScriptGetsAFreshFolderAndASecretFile(String runbook) throws IOException {
    String run = approved(runbook, Map.of());
    RunView asking =
        runs.await(
            run,
            "asks for the change",
            view -> view.open().approvals().stream().anyMatch(it -> it.gate().equals("apply")));
    assertThat(Json.write(asking.open().approvals())).contains("one change");
    runs.approve(run);
    outputs(run);

    assertThat(cluster.ledger(runbook).lines()).containsExactly("one change", "400000");
    SecretSearch.assertNowhere(
        Map.of("given", ScriptCluster.PASSWORD), SecretSearch.places(sandbox));
    awaitNothingLeft();
  }

  @Test
  void aJobFromATemplateKeepsWhatIsDeclaredAndAChangedTemplateNeedsANewApproval() {
    String run = begin("append-template", Map.of("file", "template"));
    int first = runs.awaitApprovalRequest(run).open().approvals().getFirst().revision();
    cluster.kubectl("set", "env", "deployment/web", "--containers=app", "RELEASE=second");

    runs.approve(run);

    runs.await(
        run,
        "asks again",
        view -> view.open().approvals().stream().anyMatch(gate -> gate.revision() > first));
    assertThat(cluster.ledger("template")).isEmpty();
    runs.approve(run);
    assertThat(outputs(run).get("stdout"))
        .asString()
        .isEqualToIgnoringNewLines("second configured proxied");
    cluster.awaitNoJob();
  }

  @Test
  void aDiagnosisReadsUnderTheReadingAccountAndNeverAsRoot() {
    StarterApi.Answer started =
        sandbox
            .api()
            .post(
                "/api/v1/runs",
                sandbox.person(DemoPerson.TARO),
                Json.write(Map.of("runbook", "read-root", "target", "prod-a", "mode", "diagnose")));
    assertThat(started.status()).as(started.body()).isEqualTo(202);
    String run = Json.read(started.body(), JsonNode.class).path("id").asText();

    assertThat(String.valueOf(outputs(run).get("stdout")).lines())
        .containsExactly("65534", "ops:view", "/tmp");
    cluster.awaitNoJob();
  }

  @Test
  void aJobThatCannotStartCertainlyRanNothing() {
    Map.of(
            approved("append-no-image", Map.of("file", "no-image")),
            "ImagePull",
            approved("append-no-account", Map.of("file", "no-account")),
            "serviceaccount \"absent\" not found")
        .forEach((run, why) -> {
          HeldStep held = held(run);
          assertThat(held.why()).contains("the script did not run", why);
          assertThat(held.unknown()).isFalse();
        });
    cluster.awaitNoJob();
  }

  @ParameterizedTest
  @CsvSource({"own-account, Tasuki itself uses", "served, ops/Service/web would select"})
  void anUnsafeRunnerIsRefusedBeforeAnyoneIsAsked(String runner, String why) {
    assertThat(Json.write(settled(begin("append-" + runner, Map.of("file", runner)))))
        .contains(why);
  }

  @Test
  void aNamedPodMustBelongToTheWorkload() {
    outputs(approved("named-pod", Map.of("pod", webPods().getLast())));

    assertThat(held(approved("named-pod", Map.of("pod", "stranger"))).why())
        .contains("is not a running pod of ops/deployment/web");
    assertThat(cluster.relay.audited()).doesNotContain("stranger/exec");
  }

  private static String begin(String runbook, Map<String, Object> parameters) {
    return ManualStart.execute(sandbox, runbook, parameters, "to test a script");
  }

  private static String approved(String runbook, Map<String, Object> parameters) {
    String run = begin(runbook, parameters);
    runs.approve(run);
    return run;
  }

  private static RunView settled(String run) {
    return runs.await(
        run, "ends or is held", view -> view.state().ended() || !view.open().held().isEmpty());
  }

  private static Map<String, Object> outputs(String run) {
    RunView end = settled(run);
    assertThat(end.state())
        .as("%s %s", end.progress().now(), end.open().held())
        .isEqualTo(RunState.DONE);
    return end.results().outputs();
  }

  private static HeldStep held(String run) {
    RunView view = settled(run);
    assertThat(view.open().held()).as(view.progress().now()).hasSize(1);
    return view.open().held().getFirst();
  }

  /** The line is the name of the script's pod. */
  private static String awaitLine(String file) {
    assertThat(Await.until(PATIENCE, () -> !cluster.ledger(file).isEmpty())).as(file).isTrue();
    return cluster.ledger(file).strip();
  }

  private static List<String> webPods() {
    return sandbox.kubernetes().pods().stream()
        .filter(pod ->
            pod.at("/spec/serviceAccountName").asText().equals("web")
                && pod.at("/metadata/deletionTimestamp").isMissingNode())
        .map(pod -> pod.at("/metadata/name").asText())
        .filter(name -> name.startsWith("web-"))
        .toList();
  }

  private static void awaitNothingLeft() {
    cluster.awaitNoJob();
    for (String pod : webPods()) {
      assertThat(
              Await.until(
                  PATIENCE,
                  () ->
                      cluster
                          .kubectl("exec", pod, "--", "find", "/dev/shm", "-mindepth", "2")
                          .isBlank()))
          .as("no files are left in %s", pod)
          .isTrue();
    }
  }
}
