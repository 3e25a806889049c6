package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.kubernetes.ApplyObject;
import dev.tasuki.catalogue.kubernetes.PatchObject;
import dev.tasuki.catalogue.kubernetes.SetField;
import dev.tasuki.catalogue.kubernetes.workload.Restart;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.catalogue.kubernetes.workload.Scale;
import dev.tasuki.catalogue.kubernetes.workload.SetResources;
import dev.tasuki.values.error.RunbookError;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** After a change by Tasuki, the real Helm deploys the next release without force. */
class HelmUpgradeIT {
  private static final String CHART =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: api }
      spec:
        replicas: 1
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec:
            nodeName: NODE
            containers:
              - name: main
                image: api:1
                env: [ { name: OLD, value: a } ]
                resources: { limits: { memory: 64Mi } }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: api }
      data: { port: "7000", mode: fast }
      ---
      apiVersion: v1
      kind: Service
      metadata: { name: api }
      spec:
        selector: { app: api }
        ports: [ { name: http, port: 80 } ]
      """;

  private static final Map<String, Object> DEPLOYMENT = Map.of("kind", "Deployment", "op", "undo");

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  private ShopRelease release;
  private HandlersOnCluster handlers;

  @BeforeEach
  void open(@TempDir Path folder) {
    release = new ShopRelease(shop, folder, HelmChart.helm4());
    handlers = shop.onCluster().adminHandlers();
  }

  /** The chart, with each first text replaced by the one after it. */
  private String chart(String... edits) {
    String chart = CHART.replace("NODE", shop.node(1));
    for (int i = 0; i < edits.length; i += 2) {
      assertThat(chart).contains(edits[i]);
      chart = chart.replace(edits[i], edits[i + 1]);
    }
    return chart;
  }

  private void deploy(String... edits) throws IOException {
    var _ = release.deploy(chart(edits)).ofSuccess();
  }

  private <I extends Record> void onDeployment(ActionContract<I, ?> contract, I input) {
    handlers.act(contract, input, RealAttempt.ungated().input(DEPLOYMENT));
  }

  private DeploymentSpec spec() {
    return shop.deployed("api").get().getSpec();
  }

  private Container container() {
    return spec().getTemplate().getSpec().getContainers().getFirst();
  }

  private ConfigMap settings() {
    return shop.client().configMaps().inNamespace(shop.namespace()).withName("api").get();
  }

  private SetField.Input mode() {
    return new SetField.Input(
        "ConfigMap", shop.namespace(), "api", "/data/mode", "\"fast\"", "\"safe\"");
  }

  private SetField.Input port() {
    return new SetField.Input("Service", shop.namespace(), "api", "/spec/ports/0/port", "80", "81");
  }

  private Scale.Input three() {
    return new Scale.Input("Deployment", shop.namespace(), "api", 3, -1, 0, 10);
  }

  @Test
  void theNextReleaseChangesWhatTasukiHasChanged() throws IOException {
    deploy();
    onDeployment(Scale.CONTRACT, three());
    onDeployment(
        SetResources.CONTRACT,
        new SetResources.Input(
            "Deployment", shop.namespace(), "api", "main", "", "128Mi", "", "", false));
    handlers.act(
        PatchObject.CONTRACT,
        new PatchObject.Input(
            "ConfigMap",
            "",
            shop.namespace(),
            "api",
            Map.of("data", Map.of("port", "7001", "added", "yes")),
            "",
            ""));
    handlers.act(SetField.CONTRACT, port());
    assertThat(spec().getReplicas()).isEqualTo(3);
    assertThat(settings().getData()).containsEntry("port", "7001");

    deploy("replicas: 1", "replicas: 2", "64Mi", "96Mi", "7000", "7002", "port: 80", "port: 82");

    assertThat(spec().getReplicas()).isEqualTo(2);
    assertThat(container().getResources().getLimits().get("memory")).hasToString("96Mi");
    assertThat(settings().getData())
        .isEqualTo(Map.of("port", "7002", "mode", "fast", "added", "yes"));
    assertThat(
            shop.client()
                .services()
                .inNamespace(shop.namespace())
                .withName("api")
                .get()
                .getSpec()
                .getPorts())
        .extracting(port -> port.getPort())
        .containsExactly(82);
  }

  @Test
  void afterARollbackTheNextReleaseRemovesWhatCameBackAndTheMarkerStaysTasukis()
      throws IOException {
    deploy();
    shop.awaitRunning(1);
    deploy("api:1", "api:2", "OLD", "NEW");
    shop.await(() ->
        "2"
            .equals(
                shop.deployed("api")
                    .get()
                    .getMetadata()
                    .getAnnotations()
                    .get("deployment.kubernetes.io/revision")));
    onDeployment(
        Rollout.CONTRACT, new Rollout.Input("undo", "Deployment", shop.namespace(), "api", 1));
    assertThat(container().getImage()).isEqualTo("api:1");

    deploy("api:1", "api:3", "OLD", "NEW");

    assertThat(container().getImage()).isEqualTo("api:3");
    assertThat(container().getEnv()).extracting(one -> one.getName()).containsExactly("NEW");
    assertThat(shop.deployed("api").get().getMetadata().getAnnotations())
        .containsKey(Rollout.ROLLED_BACK_BY);
  }

  @Test
  void whatARestartTouchesInPassingIsReleased() throws IOException {
    deploy();
    shop.awaitRunning(1);
    onDeployment(
        Restart.CONTRACT,
        new Restart.Input(
            "Deployment",
            shop.namespace(),
            "api",
            true,
            Duration.ofSeconds(1),
            Duration.ofMinutes(1),
            false));

    deploy(
        "replicas: 1",
        "replicas: 1\n  progressDeadlineSeconds: 300\n  strategy: { rollingUpdate: { maxUnavailable: 1 } }");

    assertThat(spec().getProgressDeadlineSeconds()).isEqualTo(300);
    assertThat(spec().getTemplate().getMetadata().getAnnotations())
        .containsKey(Rollout.RESTARTED_BY);
  }

  @Test
  void anAttemptThatIsLostBetweenTheTwoRequestsIsCompletedByTheNext() throws IOException {
    deploy();
    RealAttempt lost = RealAttempt.ungated().lostAfter(1);
    assertRefused(RunbookError.FENCED, () -> handlers.act(SetField.CONTRACT, mode(), lost), "lost");
    assertThat(release.deploy(chart("fast", "slow")).text()).contains("conflict with \"tasuki\"");

    assertThat(handlers.act(SetField.CONTRACT, mode(), lost.again()).changed()).isTrue();

    assertThat(settings().getData()).containsEntry("mode", "safe");
    assertThat(settings().getMetadata().getManagedFields())
        .as("the time of the change stays on record")
        .anyMatch(entry ->
            entry.getManager().equals("tasuki")
                && entry.getFieldsV1().getAdditionalProperties().containsKey("f:data"));
    deploy(", mode: fast", "");
    assertThat(settings().getData()).containsOnlyKeys("port");
  }

  @Test
  void afterAForcedApplyHelmRollsBack() throws IOException {
    deploy();
    deploy("7000", "7001");
    ApplyObject.Input input =
        new ApplyObject.Input(
            "ConfigMap",
            "",
            shop.namespace(),
            "api",
            Map.of("data", Map.of("port", "7002", "mode", "fast")),
            true);
    handlers.act(
        ApplyObject.CONTRACT,
        input,
        RealAttempt.approved(handlers.look(ApplyObject.CONTRACT, input).facts()));

    var _ = release.rollBack(1).ofSuccess();

    assertThat(settings().getData()).containsEntry("port", "7000");
    deploy("fast", "slow");
    assertThat(settings().getData()).containsEntry("mode", "slow");
  }

  private ApplyObject.Input applying(String key, String value, boolean force) {
    return new ApplyObject.Input(
        "ConfigMap", "", shop.namespace(), "api", Map.of("data", Map.of(key, value)), force);
  }

  private ApplyObject.Output applyApproved(ApplyObject.Input input) {
    return handlers.output(
        ApplyObject.CONTRACT,
        input,
        RealAttempt.approved(handlers.look(ApplyObject.CONTRACT, input).facts()));
  }

  @Test
  void theUndoOfAnApplyTakesBackWhatWasHandedBackAndNothingElse() throws IOException {
    deploy();
    assertThat(applyApproved(applying("port", "7001", true)).resourceVersion())
        .isEqualTo(settings().getMetadata().getResourceVersion());

    assertRefused(
        RunbookError.TARGET_CONFLICT,
        () -> handlers.act(ApplyObject.CONTRACT, applying("mode", "safe", false)),
        "data.mode (helm)");
    handlers.act(ApplyObject.CONTRACT, applying("port", "7000", false));

    assertThat(settings().getData()).isEqualTo(Map.of("port", "7000", "mode", "fast"));
    deploy("7000", "7002");
    assertThat(settings().getData()).containsEntry("port", "7002");
  }

  @Test
  void thePreviewSaysThatTheRecordOfTheReleaseKeepsTheOldValue() throws IOException {
    deploy();

    assertThat(handlers.look(SetField.CONTRACT, mode()).effects())
        .anyMatch(line -> line.contains("Helm release shop keeps the old value"))
        .noneMatch(line -> line.contains("--force-conflicts"));
    assertThat(handlers.look(SetField.CONTRACT, port()).effects())
        .as("Helm 4 repairs a list itself")
        .noneMatch(line -> line.contains("Helm 3"));
  }

  @Test
  void replicasThatTheChartLeavesOutSurviveTheNextRelease() throws IOException {
    deploy("  replicas: 1\n", "");
    onDeployment(Scale.CONTRACT, three());

    deploy("  replicas: 1\n", "", "api:1", "api:2");

    assertThat(spec().getReplicas()).isEqualTo(3);
  }

  @Test
  void withOnlyTheRightToScaleTheStepSucceedsAndNamesTheWayOut() throws IOException {
    deploy();
    HandlersOnCluster scaler = shop.onCluster().handlersOf(Scale.CONTRACT);
    RealAttempt attempt = RealAttempt.ungated().input(DEPLOYMENT);

    assertThat(scaler.look(Scale.CONTRACT, three(), attempt).effects())
        .anyMatch(line -> line.contains("--force-conflicts"));
    assertThat(scaler.act(Scale.CONTRACT, three(), attempt).changed()).isTrue();

    assertThat(attempt.lastProgress().get("line")).asString().contains("403", "--force-conflicts");
    var _ = release.deploy(chart(), "--force-conflicts").ofSuccess();
    assertThat(spec().getReplicas()).isEqualTo(1);
  }

  @Test
  void aReleaseThatIsMergedAsByHelm3GetsNoSecondRequest() throws IOException {
    var _ = release.deploy(chart(), "--server-side=false").ofSuccess();

    assertThat(handlers.look(SetField.CONTRACT, port()).effects())
        .anyMatch(line -> line.contains("Helm 3 would merge both"));
    handlers.act(SetField.CONTRACT, mode(), RealAttempt.ungated().lostAfter(1));

    deploy("fast", "slow");
    assertThat(settings().getData()).containsEntry("mode", "slow");
  }
}
