package dev.tasuki.e2e.pods;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;

/**
 * One case of {@link KubernetesScriptsIT}, for a sandbox that other tests use at the same time. It
 * takes the sandbox's second target, so that the first keeps its roles.
 */
public final class ScriptInAJob implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Sandbox sandbox;
  private final ScriptCluster cluster;
  private final String target;
  private final Path kubeconfig;
  private final JsonNode runner;

  public ScriptInAJob(Sandbox sandbox) throws IOException {
    this.sandbox = sandbox;
    cluster = new ScriptCluster(sandbox);
    target = sandbox.neighbourName();
    kubeconfig = sandbox.kubeconfig().resolveSibling("scripts-kubeconfig");
    runner =
        Json.read(
            """
            { "job": { "namespace": "ops", "image": "%s", "memory-mib": 32,
                       "volumes": [{ "path": "/ledger", "claim": "ledger" }] },
              "identities": { "admin": { "service-account": "admin" } },
              "runbooks": ["append-job"], "targets": ["%s"] }
            """
                .formatted(cluster.toolsImage(), target),
            JsonNode.class);
  }

  /** Adds the runner and its runbook to {@code tasuki.yml}. */
  public void declareIn(ObjectNode settings) {
    settings.withObject("/runners").set("job", runner);
    settings.withArray("/runbooks").add(cluster.runbooks.toString());
    settings.withObject("/clusters/" + target).put("kubeconfig", kubeconfig.toString());
  }

  /** Call it when those settings are written, and before Tasuki starts. */
  public void prepare() throws IOException {
    cluster.prepareRunners(target, kubeconfig);
  }

  public void assertRunsOnceThoughAnAnswerIsLost() {
    Recovery runs = Recovery.watching(sandbox);
    String run =
        ManualStart.execute(
            sandbox, target, "append-job", Map.of("file", "once"), "to test a script");
    try (Barrier started =
        ScriptRequest.START.hold(cluster.relay, "job", Moment.AFTER_EFFECT, new HashSet<>())) {
      runs.approve(run);
      started.awaitReached(PATIENCE);
      started.drop();
    }

    RunView end =
        runs.await(
            run, "ends or is held", view -> view.state().ended() || !view.open().held().isEmpty());
    assertThat(end.state())
        .as("%s %s", end.progress().now(), end.open().held())
        .isEqualTo(RunState.DONE);
    assertThat(end.results().outputs()).containsEntry("code", "3");
    assertThat(cluster.ledger("once").lines()).hasSize(1);
    cluster.awaitNoJob();
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
