package dev.tasuki.activities.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.activities.kubernetes.control.RunningSync;
import dev.tasuki.catalogue.gitops.ReadSyncStatus;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The statuses have the shape in which Argo CD 3.2 and Flux's controllers write them. */
class CommitArrivalTest {
  private static final String BAD = "b".repeat(40);
  private static final String FIX = "f".repeat(40);
  private static final Instant NOW = Instant.parse("2026-11-29T03:10:00Z");

  @Test
  void aSyncWithoutTheCommitBlocksItAlsoIfTheClusterMatchesGit() {
    var status = status(List.of(source(application("shop", "Synced", BAD, "v1", "v1"), FIX, BAD)));

    assertThat(status.deployed()).isFalse();
    assertThat(status.stuck()).isTrue();
    assertThat(status.due()).isEqualTo(status.blocking()).hasSize(1);
    assertThat(status.summary().english())
        .contains("is blocked by the sync of bbbbbbb", "waiting for healthy state");
  }

  @Test
  void itIsNotDueBeforeTheCommitIsFetched() {
    var status = status(List.of(source(application("shop", "Synced", BAD, "v1", "v1"), BAD, BAD)));

    assertThat(status.blocking()).hasSize(1);
    assertThat(status.due()).isEmpty();
  }

  @Test
  void aSyncThatHasAppliedTheFixAndWaitsForHealthHasDeployedIt() {
    List<GitSource> sources =
        List.of(source(application("shop", "OutOfSync", FIX, "v1", "v1"), FIX, FIX));

    assertThat(status(sources).deployed()).isTrue();
    assertThat(
            new CommitArrival(sources, List.of(), "Deployment/later", FIX::equals)
                .status(FIX, NOW)
                .deployed())
        .isFalse();
  }

  @Test
  void everySourceInTheRepositoryMustHaveTheCommit() {
    Controller shop = application("shop", "Synced", FIX, "v1", "v1");

    var status = status(List.of(source(shop, FIX, FIX), source(shop, BAD, BAD)));

    assertThat(status.seen()).isFalse();
    assertThat(status.deployed()).isFalse();
  }

  @Test
  void aChildsSyncIsDueOnlyAfterItsParentHasPassedTheCommitOn() {
    Controller child = application("shop", "OutOfSync", BAD, "v1", "v1");
    var before =
        below(source(application("root", "OutOfSync", BAD, "main", "main"), FIX, BAD), child);
    GitSource passedOn = source(application("root", "Synced", FIX, "main", "main"), FIX, FIX);
    var after = below(passedOn, application("shop", "OutOfSync", BAD, "v1", "v0"));

    assertThat(before.blocking()).hasSize(2);
    assertThat(before.due()).singleElement().asString().startsWith("argocd/root/");
    assertThat(after.due()).containsExactly(before.blocking().getLast());
    assertThat(below(passedOn, application("shop", "OutOfSync", BAD, "v0", "v0")).deployed())
        .isTrue();
  }

  @Test
  void aRetryIsTheSameSyncUnlessItTakesUpAnotherRevisionOrOtherSettings() {
    ObjectNode first = (ObjectNode) application("shop", "OutOfSync", BAD, "v1", "v1").object();
    ObjectNode retry = first.deepCopy();
    retry
        .withObject("/status/operationState")
        .put("retryCount", 2)
        .put("finishedAt", NOW.toString());

    assertThat(id(retry)).isEqualTo(id(first));
    assertThat(id(application("shop", "OutOfSync", FIX, "v1", "v1").object()))
        .isNotEqualTo(id(first));
    assertThat(id(application("shop", "OutOfSync", BAD, "v0", "v0").object()))
        .isNotEqualTo(id(first));
  }

  @Test
  void fluxSaysWhatItWaitsForAndUntilWhen() {
    var status = status(List.of(source(kustomization(BAD), FIX, BAD)));

    assertThat(status.busySeconds()).isEqualTo(Duration.ofSeconds(49 * 60 + 30).toSeconds());
    assertThat(status.summary().english()).contains("03:59:30", "Running health checks");
    assertThat(status(List.of(source(kustomization(FIX), FIX, FIX))).deployed()).isTrue();
  }

  private static String id(JsonNode application) {
    return RunningSync.of(application).orElseThrow().id();
  }

  private static ReadSyncStatus.Output status(List<GitSource> sources) {
    return new CommitArrival(sources, List.of(), "StatefulSet/db", FIX::equals).status(FIX, NOW);
  }

  private static ReadSyncStatus.Output below(GitSource parent, Controller child) {
    return new CommitArrival(List.of(parent), List.of(child), "StatefulSet/db", FIX::equals)
        .status(FIX, NOW);
  }

  private static GitSource source(Controller deployer, String seen, String applied) {
    return new GitSource(
        deployer,
        "https://git.example.com/deploy.git",
        "main",
        "apps",
        List.of(),
        false,
        seen,
        applied,
        List.of(),
        new GitSource.Fetcher(deployer.kind(), deployer.namespace(), deployer.name()));
  }

  /** One whose running sync follows {@code syncing}, while its spec follows {@code wanted}. */
  private static Controller application(
      String name, String sync, String revision, String syncing, String wanted) {
    return controller(
        Controller.Tool.ARGOCD,
        "Application",
        name,
        """
        { "metadata": { "namespace": "argocd", "name": "%s" }, "operation": { "sync": {} },
          "spec": { "source": { "targetRevision": "%s" }, "syncPolicy": { "automated": {} } },
          "status": { "sync": { "status": "%s" }, "operationState": {
            "phase": "Running", "startedAt": "2026-11-29T03:00:00Z",
            "message": "waiting for healthy state of apps/StatefulSet/db",
            "syncResult": { "revision": "%s", "source": { "targetRevision": "%s" },
              "resources": [{ "kind": "StatefulSet", "name": "db", "status": "Synced" }] } } } }
        """
            .formatted(name, wanted, sync, revision, syncing));
  }

  private static Controller kustomization(String revision) {
    return controller(
        Controller.Tool.FLUX,
        "Kustomization",
        "shop",
        """
        { "status": { "conditions": [{
          "type": "Reconciling", "status": "True", "lastTransitionTime": "2026-11-29T03:00:00Z",
          "message": "Running health checks for revision main@sha1:%s with a timeout of 59m30s" }] } }
        """
            .formatted(revision));
  }

  private static Controller controller(
      Controller.Tool tool, String kind, String name, String json) {
    return new Controller(tool, kind, "argocd", name, true, Json.read(json, JsonNode.class));
  }
}
