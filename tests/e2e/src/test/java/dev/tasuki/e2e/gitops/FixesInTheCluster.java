package dev.tasuki.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The cases in which Tasuki changes the cluster, or hands over because such a change would not
 * hold.
 */
final class FixesInTheCluster {
  private static final Map<String, String> NEXT = Map.of("image", "v3");
  private static final String RESTORE = "argocd-autosync-restore";

  private FixesInTheCluster() {}

  /**
   * The correction must arrive, and then a release that changes every field that a fix may have
   * touched.
   */
  static void underHelm(Outage outage, ShopFault fault) throws IOException {
    outage.finish(outage.respondTo(outage.begin(fault)));
    outage.expectGone(fault);
    outage.assertFixStays();
    outage.assertReleaseArrives(Map.of("image", "v2", "limit", "80Mi"));
    outage.assertReleaseArrives(
        Map.of(
            "image",
            "v3",
            "limit",
            "128Mi",
            "replicas",
            "3",
            "deadline",
            "300",
            "port",
            "7002",
            "storePort",
            "7002",
            "selector",
            "{ app: api, part-of: shop }"));
    outage.assertNothingUntrue("Argo CD", "Flux", "it will be reverted");
  }

  /**
   * A hook fails or hangs, and would work now. Auto-sync is on, and does not try the same commit
   * again.
   */
  static void afterABrokenSync(Outage outage, boolean hangs) throws IOException {
    ArgoDeployer argo = (ArgoDeployer) outage.deployer();
    outage.openAndServe(Map.of());
    outage.release(
        Outage.AUTHOR,
        "Migrate, and release v2",
        Map.of("image", "v2", "migration", hangs ? "sleep 3000" : "exit 1"));
    TeamShop.await(
        "the sync is broken",
        () ->
            hangs
                ? runsForAMinute(argo.operation())
                : argo.operation().path("phase").asText().equals("Failed"));
    outage
        .shop()
        .apply(
            "{ apiVersion: v1, kind: ConfigMap, metadata: { name: database-is-back, namespace: %s }, data: { WORKS: 'yes' } }"
                .formatted(outage.shop().name()));
    outage.finish(
        outage.respondTo(
            Map.of(
                "alertname",
                "ArgoCdAppOutOfSync",
                "namespace",
                "argocd",
                "name",
                outage.shop().name())));
    assertThat(outage.shop().values()).containsEntry("image", "v2");
    outage.assertFixStays();
    outage.assertReleaseArrives(NEXT);
    outage.assertNothingUntrue();
  }

  /**
   * The cluster is fixed at once. The pause ends without another approval when the team has merged.
   */
  static void urgently(Outage outage, ShopFault fault) throws IOException {
    ArgoDeployer argo = (ArgoDeployer) outage.deployer();
    outage.onCall().alert(outage.begin(fault));
    JsonNode policy = argo.syncPolicy();
    outage.finish(
        askUrgently(
            outage, fault == ShopFault.RAISE ? "pod-oom-eviction-recover" : "release-rollback"));
    outage.expectGone(fault);
    assertThat(argo.syncPolicy()).as("while Git has the fault").isNotEqualTo(policy);
    RunView restore = awaitRestore(outage);
    outage
        .onCall()
        .await(
            restore.id(),
            "it opens a pull request",
            _ -> !outage.repository().pullRequests().isEmpty());
    assertThat(outage.repository().pullRequests()).hasSize(1);
    outage.repository().merge(outage.repository().pullRequests().getFirst());
    argo.deliver();
    assertPauseEnds(outage, restore);
    outage.assertFixedInGit();
    outage.assertFixStays();
    outage.assertReleaseArrives(NEXT);
    outage.assertNothingUntrue();
  }

  /** Tasuki cannot open a pull request, so it pauses, and the team corrects Git. */
  static void withoutARepository(Outage outage) throws IOException {
    outage.finish(outage.respondTo(outage.begin(ShopFault.IMAGE)));
    assertThat(outage.onCall().said()).contains(outage.badCommit().substring(0, 7));
    outage.expectGone(ShopFault.IMAGE);
    RunView restore = awaitRestore(outage);
    outage.release(Outage.AUTHOR, "Go back to v1", Map.of());
    assertPauseEnds(outage, restore);
    assertThat(outage.repository().pullRequests()).isEmpty();
    outage.assertFixStays();
    outage.assertReleaseArrives(NEXT);
    outage.assertNothingUntrue();
  }

  /** The ApplicationSet would end a pause at once, and Tasuki may not write to Git. */
  static void withoutAnyWay(Outage outage) throws IOException {
    RunView run = assertHandedOver(outage, outage.begin(ShopFault.IMAGE));
    assertThat(run.progress().now()).contains(outage.shop().name() + "-shops", TeamRepository.PATH);
    assertThat(outage.onCall().said()).contains(outage.badCommit().substring(0, 7));
    assertThat(outage.repository().pullRequests()).isEmpty();
    outage.assertReleaseArrives(NEXT);
    outage.assertNothingUntrue();
  }

  /** KEDA would scale the Deployment down again, so the place to edit is its ScaledObject. */
  static void underKeda(Outage outage) throws IOException {
    outage.openAndServe(Map.of("least", "2"));
    outage.release(Outage.AUTHOR, "Save money at night", Map.of("least", "0", "replicas", "0"));
    TeamShop.await("KEDA has scaled the api to zero", () -> outage.shop().pods("api").isEmpty());
    RunView run = assertHandedOver(outage, outage.awaitErrors());
    assertThat(run.progress().now()).contains("ScaledObject", "api-scaler");
    outage.assertReleaseArrives(Map.of("least", "2", "replicas", "2"));
    outage.assertNothingUntrue("Argo CD", "Flux");
  }

  /**
   * The Rollout would put its template back into any ReplicaSet, so the place to edit is the
   * Rollout.
   */
  static void underARollout(Outage outage) throws IOException {
    outage.begin(ShopFault.IMAGE);
    String pod =
        outage.shop().pods("api").stream()
            .filter(one -> one.at("/spec/containers/0/image").asText().endsWith(":v9"))
            .findFirst()
            .orElseThrow()
            .at("/metadata/name")
            .asText();
    RunView run =
        assertHandedOver(
            outage,
            Map.of("alertname", "KubePodNotReady", "namespace", outage.shop().name(), "pod", pod));
    assertThat(run.progress().now()).contains("Rollout/api", "app:v9");
    outage.assertReleaseArrives(NEXT);
    outage.assertNothingUntrue("Argo CD", "Flux", "Deployment/api");
  }

  static RunView askUrgently(Outage outage, String runbook) {
    Map<String, Object> parameters =
        Map.of("namespace", outage.shop().name(), "workload", "Deployment/api", "urgent", true);
    return Outage.asking(outage.onCall().execute(runbook, parameters, ""));
  }

  private static RunView assertHandedOver(Outage outage, Map<String, String> alert) {
    RunView run = outage.onCall().followProposals(outage.onCall().alert(alert));
    assertThat(outage.onCall().requests()).isEmpty();
    assertThat(run.state()).as(run.progress().now()).isEqualTo(RunState.HANDED_OVER);
    assertThat(run.changes()).isEmpty();
    return run;
  }

  static RunView awaitRestore(Outage outage) {
    TeamShop.await(RESTORE + " has started", () -> !outage.onCall().runsOf(RESTORE).isEmpty());
    List<RunView> runs = outage.onCall().runsOf(RESTORE);
    assertThat(runs).hasSize(1);
    return runs.getFirst();
  }

  static void assertPauseEnds(Outage outage, RunView restore) {
    RunView ended =
        outage
            .onCall()
            .await(restore.id(), "it ends the pause", run -> !run.open().approvals().isEmpty());
    assertThat(ended.state()).as(ended.progress().now()).isEqualTo(RunState.DONE);
    assertThat(outage.onCall().requests()).hasSize(1);
  }

  private static boolean runsForAMinute(JsonNode operation) {
    return operation.path("phase").asText().equals("Running")
        && Instant.parse(operation.path("startedAt").asText())
            .plusSeconds(61)
            .isBefore(Instant.now());
  }
}
