package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.kubernetes.view.ChangeMark;
import dev.tasuki.catalogue.kubernetes.PatchObject;
import dev.tasuki.catalogue.kubernetes.SetField;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.catalogue.kubernetes.workload.SetResources;
import dev.tasuki.catalogue.kubernetes.workload.WorkloadHealth;
import dev.tasuki.problem.RunbookError;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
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
    shop.deployed("api")
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.STRATEGIC_MERGE)
                .withFieldManager("argocd-controller")
                .build(),
            "{\"spec\": {\"template\": {\"spec\": {\"containers\": [{\"name\": \"main\", %s}]}}}}"
                .formatted(fields));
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
            .onLine(
                line -> {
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
    handlers.act(
        PatchObject.CONTRACT,
        new PatchObject.Input(
            "Deployment",
            "",
            shop.namespace(),
            "api",
            Map.of("spec", Map.of("replicas", 1)),
            "",
            ""));
    assertThat(health().hopeless()).isFalse();
  }

  @Test
  void aDiagnosisSaysWhoHasBroughtTheFaultBack() {
    shop.create(
        "apiVersion: v1\nkind: Service\nmetadata: { name: api }\nspec: { selector: { app: apx }, ports: [ { port: 80 } ] }");
    Diagnose.Input input = new Diagnose.Input(shop.namespace(), "Service/api", Duration.ofHours(2));
    assertThat(handlers.output(Diagnose.CONTRACT, input).finding().en())
        .contains("apx")
        .doesNotContain("reverted the change");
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

    assertThat(handlers.output(Diagnose.CONTRACT, input).finding().en())
        .contains(
            "kustomize-controller reverted the change that Tasuki had made to /spec/selector/app of Service/api");
  }

  @Test
  void aPreviewNamesTheControllerOfTheFieldThatChangesAndOfNoOther() {
    shop.create(
        """
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: api }
        spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api } }
        """);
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
    handlers.act(
        PatchObject.CONTRACT,
        new PatchObject.Input(
            "Deployment",
            "",
            shop.namespace(),
            "api",
            Map.of("spec", Map.of("replicas", replicas)),
            "",
            ""),
        attempt());
  }

  private void syncReplicas(int replicas) {
    shop.deployed("api")
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager("argocd-controller")
                .build(),
            "{\"spec\": {\"replicas\": %d}}".formatted(replicas));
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
}
