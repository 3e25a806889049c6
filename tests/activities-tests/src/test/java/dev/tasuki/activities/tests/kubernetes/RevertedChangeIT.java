package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.kubernetes.view.ChangeMark;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.kubernetes.ApplyObject;
import dev.tasuki.catalogue.kubernetes.PatchObject;
import dev.tasuki.catalogue.kubernetes.SetField;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.catalogue.kubernetes.workload.Scale;
import dev.tasuki.catalogue.kubernetes.workload.SetResources;
import dev.tasuki.catalogue.kubernetes.workload.WorkloadHealth;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.values.error.RunbookError;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tasuki says before a change who would revert it, and afterwards who has. */
class RevertedChangeIT {
  private static final String API = "Deployment/api";
  private static final String LIMIT = "/spec/template/spec/containers/0/resources/limits/memory";
  private static final String REVERTED = "argocd-controller reverted the change of ";

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  private HandlersOnCluster handlers;

  @BeforeEach
  void deploy() {
    handlers = shop.onCluster().adminHandlers();
    shop.deployment("api", 1);
    sync(memory("64Mi"));
    shop.await(() -> health().done() && health().available() == 1);
  }

  private static String memory(String limit) {
    return "\"resources\": {\"limits\": {\"memory\": \"%s\"}}".formatted(limit);
  }

  /** Sets fields of the container as Argo CD's client-side apply does. */
  private void sync(String fields) {
    syncSpec(
        "{\"template\": {\"spec\": {\"containers\": [{\"name\": \"main\", %s}]}}}"
            .formatted(fields));
  }

  private void syncSpec(String spec) {
    shop.deployed("api")
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.STRATEGIC_MERGE)
                .withFieldManager("argocd-controller")
                .build(),
            "{\"spec\": %s}".formatted(spec));
  }

  private static RealAttempt attempt() {
    return RealAttempt.ungated().input(Map.of("kind", "Deployment", "op", "undo"));
  }

  private void limit(String memory, Duration trial, RealAttempt attempt) {
    handlers.act(
        SetResources.CONTRACT,
        new SetResources.Input(
            "Deployment", shop.namespace(), "api", "main", "", memory, "", "", false, trial),
        attempt);
  }

  private WorkloadHealth.Output health() {
    return handlers.output(
        WorkloadHealth.CONTRACT, new WorkloadHealth.Input(shop.namespace(), API, Optional.empty()));
  }

  @Test
  void aWaitGivesUpOnceTheOldLimitIsBackButNotForAnotherValue() {
    limit("128Mi", Duration.ZERO, attempt());
    assertThat(health().hopeless()).isFalse();
    sync(memory("96Mi"));
    assertThat(health().hopeless()).isFalse();

    sync(memory("64Mi"));

    WorkloadHealth.Output health = health();
    assertThat(health.hopeless()).isTrue();
    assertThat(health.done()).isFalse();
    assertThat(health.seen().en()).startsWith(REVERTED + LIMIT + " at 20");
  }

  @Test
  void aRevertedRollbackIsNoticed() {
    sync("\"image\": \"bad\"");
    shop.await(() -> health().done());
    handlers.act(
        Rollout.CONTRACT,
        new Rollout.Input("undo", "Deployment", shop.namespace(), "api", 0),
        attempt());

    sync("\"image\": \"bad\"");

    assertThat(health().seen().en())
        .startsWith(REVERTED + "/spec/template/spec/containers/0/image");
  }

  @Test
  void aTrialEndsAtOnceAndGivesItsSettingsBack() {
    RealAttempt reverted =
        attempt()
            .onLine(line -> {
              if (line.contains("fresh")) {
                sync(memory("64Mi"));
              }
            });

    assertRefused(
        RunbookError.ROLLOUT_STOPPED,
        () -> limit("128Mi", Duration.ofMinutes(1), reverted),
        REVERTED + LIMIT);

    assertThat(shop.deployed("api").get().getSpec().getMinReadySeconds()).isNull();
  }

  @Test
  void theUndoOfTasukiIsNoRevert() {
    limit("128Mi", Duration.ZERO, attempt());
    limit("64Mi", Duration.ZERO, attempt());
    assertThat(health().hopeless()).isFalse();

    handlers.act(
        SetField.CONTRACT,
        new SetField.Input("Deployment", shop.namespace(), "api", "/spec/replicas", "1", "2"));
    patchReplicas(1);
    assertThat(health().hopeless()).isFalse();
  }

  @Test
  void aDiagnosisSaysWhoHasBroughtTheFaultBack() {
    shop.create(
        "apiVersion: v1\nkind: Service\nmetadata: { name: api }\nspec: { selector: { app: apx }, ports: [ { port: 80 } ] }");

    assertThat(finding("Service/api")).contains("apx").doesNotContain("reverted the change");
    handlers.act(
        SetField.CONTRACT,
        new SetField.Input(
            "Service",
            shop.namespace(),
            "api",
            "/spec/selector",
            "{\"app\":\"apx\"}",
            "{\"app\":\"api\"}"));

    shop.client()
        .services()
        .inNamespace(shop.namespace())
        .withName("api")
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager("kustomize-controller")
                .build(),
            "{\"spec\": {\"selector\": {\"app\": \"apx\"}}}");

    assertThat(finding("Service/api"))
        .contains(
            "kustomize-controller reverted the change that Tasuki had made to /spec/selector/app of Service/api");
  }

  @Test
  void aPreviewNamesTheControllerOfTheFieldThatChangesAndOfNoOther() {
    autoscaleUpTo(3);
    SetField.Input replicas =
        new SetField.Input("Deployment", shop.namespace(), "api", "/spec/replicas", "1", "2");
    SetField.Input limit =
        new SetField.Input("Deployment", shop.namespace(), "api", LIMIT, "\"64Mi\"", "\"96Mi\"");

    assertThat(handlers.look(SetField.CONTRACT, replicas).effects())
        .anyMatch(line -> line.contains("would revert") && line.contains("spec.minReplicas"));
    assertThat(handlers.look(SetField.CONTRACT, limit).effects())
        .noneMatch(line -> line.contains("would revert"));
  }

  private void patchReplicas(int replicas) {
    handlers.act(PatchObject.CONTRACT, patchOfReplicas(replicas), attempt());
  }

  private PatchObject.Input patchOfReplicas(int replicas) {
    return new PatchObject.Input(
        "Deployment",
        "",
        shop.namespace(),
        "api",
        Map.of("spec", Map.of("replicas", replicas)),
        "",
        "");
  }

  private void syncReplicas(int replicas) {
    syncSpec("{\"replicas\": %d}".formatted(replicas));
  }

  @Test
  void aRevertedPatchIsNoticed() {
    patchReplicas(2);
    syncReplicas(1);

    assertThat(health().seen().en()).startsWith(REVERTED + "/spec/replicas");
  }

  @Test
  void afterAPatchWasTakenBackOthersMaySetEitherValue() {
    patchReplicas(2);
    patchReplicas(1);
    syncReplicas(2);

    assertThat(health().hopeless()).isFalse();
    assertThat(shop.deployed("api").get().getMetadata().getAnnotations())
        .doesNotContainKey(ChangeMark.ANNOTATION);
  }

  private void autoscaleUpTo(int most) {
    shop.create(
        """
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: api }
        spec: { maxReplicas: %d, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api } }
        """
            .formatted(most));
  }

  private Scale.Output scale(int replicas, RealAttempt attempt) {
    return handlers.output(
        Scale.CONTRACT,
        new Scale.Input("Deployment", shop.namespace(), "api", replicas, -1, 0, 10),
        attempt);
  }

  private String finding(String of) {
    Diagnose.Input input = new Diagnose.Input(shop.namespace(), of, Duration.ofHours(2));
    return handlers.output(Diagnose.CONTRACT, input).finding().english();
  }

  @Test
  void aScaleThatStaysEndsTheWaitWellAndOneThatIsRevertedIsNoticed() {
    scale(2, attempt());
    shop.await(() -> health().done() && health().available() == 2);
    assertThat(health().seen().en()).doesNotContain("reverted", "autoscaler");

    syncReplicas(1);

    assertThat(health().hopeless()).isTrue();
    assertThat(health().seen().en()).startsWith(REVERTED + "/spec/replicas at 20");
  }

  /** Sets the replicas through the scale subresource, as kubectl and autoscalers do. */
  private void scaleAs(String manager, int replicas) {
    shop.client()
        .raw(
            "/apis/apps/v1/namespaces/%s/deployments/api/scale?fieldManager=%s"
                .formatted(shop.namespace(), manager),
            "PUT",
            Map.of(
                "apiVersion",
                "autoscaling/v1",
                "kind",
                "Scale",
                "metadata",
                Map.of("name", "api"),
                "spec",
                Map.of("replicas", replicas)));
  }

  @Test
  void aRevertThroughTheScaleSubresourceIsNoticedAlthoughItLeavesNoTime() {
    scale(2, attempt());
    scaleAs("night-job", 3);
    assertThat(health().hopeless()).isFalse();

    scaleAs("night-job", 1);

    assertThat(health().seen().en()).startsWith("night-job reverted the change of /spec/replicas;");
    syncSpec("{\"template\": {\"spec\": {\"serviceAccountName\": \"missing\"}}}");
    shop.await(() -> finding(API).contains("missing"));
    assertThat(finding(API))
        .contains("night-job reverted the change that Tasuki had made to /spec/replicas");
  }

  @Test
  void aRevertToZeroIsNoticedAlthoughItLeavesNoAuthor() {
    shop.create(
        "apiVersion: v1\nkind: Service\nmetadata: { name: api }\nspec: { selector: { app: api }, ports: [ { port: 80 } ] }");
    scaleAs("night-job", 0);
    scale(2, attempt());

    scaleAs("night-job", 0);

    assertThat(health().hopeless()).isTrue();
    assertThat(health().seen().en()).startsWith("the workload has been scaled to zero again");
    shop.await(() -> shop.pods().isEmpty());
    assertThat(finding("Service/api")).contains("It is at zero again");
  }

  @Test
  void aScaleToZeroByTasukiIsNoRevert() {
    scaleAs("night-job", 0);
    scale(2, attempt());

    scale(0, attempt());

    assertThat(health().hopeless()).isFalse();
  }

  @Test
  void aScaleThatIsLostBeforeItsMarkIsMarkedByTheNextAttempt() {
    RealAttempt lost = attempt().lostAfter(1);
    assertRefused(RunbookError.FENCED, () -> scale(2, lost), "lost");

    assertThat(scale(2, lost.again()).previous()).isEqualTo(1);
    syncReplicas(1);

    assertThat(health().seen().en()).startsWith(REVERTED + "/spec/replicas");
  }

  @Test
  void afterAScaleWasTakenBackOthersMaySetEitherValue() {
    scale(2, attempt());
    scale(1, attempt());
    syncReplicas(2);

    assertThat(health().hopeless()).isFalse();
  }

  @Test
  void anAutoscalerThatSetsTheOldCountAgainIsNamedAndTheWaitGoesOn() {
    scale(2, attempt());

    autoscaleUpTo(1);
    shop.await(() -> shop.deployed("api").get().getSpec().getReplicas() == 1);

    assertThat(health().hopeless()).isFalse();
    assertThat(health().seen().en())
        .startsWith(
            "the autoscaler HorizontalPodAutoscaler %s/api has since set the replicas to 1"
                .formatted(shop.namespace()));
  }

  private ApplyObject.Input applyOfReplicas(int replicas) {
    return new ApplyObject.Input(
        "Deployment",
        "",
        shop.namespace(),
        "api",
        Map.of("spec", Map.of("replicas", replicas)),
        true);
  }

  private boolean applyReplicas(int replicas) {
    ApplyObject.Input input = applyOfReplicas(replicas);
    Look look = handlers.look(ApplyObject.CONTRACT, input);
    assertThat(look.effects()).noneMatch(line -> line.contains(ChangeMark.ANNOTATION));
    return handlers.act(ApplyObject.CONTRACT, input, RealAttempt.approved(look.facts())).changed();
  }

  @Test
  void anApplyThatStaysIsNotRepeatedAndOneThatIsRevertedIsNoticed() {
    assertThat(applyReplicas(2)).isTrue();
    assertThat(applyReplicas(2)).isFalse();
    assertThat(health().hopeless()).isFalse();

    syncReplicas(1);

    assertThat(health().hopeless()).isTrue();
    assertThat(health().seen().en()).startsWith(REVERTED + "/spec/replicas at 20");
  }

  @Test
  void anApplyThatIsTakenBackLeavesNoMark() {
    applyReplicas(2);
    applyReplicas(1);

    assertThat(shop.deployed("api").get().getMetadata().getAnnotations())
        .doesNotContainKey(ChangeMark.ANNOTATION);
  }

  @Test
  void anApplyReplacesTheMarkOfAPatch() {
    applyReplicas(2);
    limit("128Mi", Duration.ZERO, attempt());
    applyReplicas(3);

    syncReplicas(2);

    assertThat(health().seen().en()).startsWith(REVERTED + "/spec/replicas");
  }

  @Test
  void theDoubtAboutAutoscalersFollowsTheFieldsOfAPreview() {
    HandlersOnCluster narrow =
        shop.onCluster()
            .handlersOf(
                List.of(new Permission.Rbac("apps", "deployments", List.of("get", "patch"))));

    assertThat(narrow.look(PatchObject.CONTRACT, patchOfReplicas(2), attempt()).effects())
        .satisfiesExactly(
            header -> assertThat(header).contains("Deployment"),
            field -> assertThat(field).isEqualTo("spec.replicas: 1 → 2"),
            doubt -> assertThat(doubt).contains("may not list", "HorizontalPodAutoscaler"));
  }
}
