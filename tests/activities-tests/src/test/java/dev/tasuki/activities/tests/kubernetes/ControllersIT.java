package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.argocd.EndPause;
import dev.tasuki.catalogue.argocd.PauseAutosync;
import dev.tasuki.catalogue.argocd.ReadPauseStatus;
import dev.tasuki.catalogue.argocd.RestoreAutosync;
import dev.tasuki.catalogue.gitops.FindControllers;
import dev.tasuki.catalogue.gitops.RefreshSource;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who controls a field, whether a pause of auto-sync would hold, and how it ends. */
class ControllersIT {
  private static final String APP = ArgocdCalls.APP;

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  private ScriptedArgo argo;
  private HandlersOnCluster handlers;

  @BeforeEach
  void open() {
    argo = new ScriptedArgo(shop);
    handlers =
        shop.onCluster()
            .hirePair(
                FindControllers.CONTRACT,
                TraceFault.CONTRACT,
                PauseAutosync.CONTRACT,
                EndPause.CONTRACT,
                RestoreAutosync.CONTRACT,
                ReadPauseStatus.CONTRACT,
                RefreshSource.CONTRACT);
    shop.deployment("api", 1);
  }

  private FindControllers.Output controllersOf(String field) {
    return handlers.output(
        FindControllers.CONTRACT,
        new FindControllers.Input(
            "", "Deployment", shop.namespace(), "api", field, shop.namespace()));
  }

  private void deployedByArgo(String automated) {
    argo.application(APP, automated);
    shop.edit(
        shop.deployed("api"),
        one ->
            one.getMetadata()
                .getAnnotations()
                .put("argocd.argoproj.io/tracking-id", APP + ":apps/Deployment:shop/api"));
  }

  private void generatedBy(String spec) {
    CustomResources sets =
        CustomResources.install(
            shop, "applicationset-crd.yaml", "argoproj.io/v1alpha1", "ApplicationSet");
    shop.create(
        "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: { name: shops }\nspec: %s"
            .formatted(spec));
    argo.edit(
        APP,
        application -> {
          application
              .getMetadata()
              .setOwnerReferences(
                  List.of(
                      new OwnerReference(
                          "argoproj.io/v1alpha1",
                          true,
                          true,
                          "ApplicationSet",
                          "shops",
                          sets.get("shops").getMetadata().getUid())));
          return application;
        });
  }

  private void editSpec(String key, Object value) {
    argo.edit(
        APP,
        application -> {
          application.<Map<String, Object>>get("spec").put(key, value);
          return application;
        });
  }

  /** Argo CD has compared the cluster with a revision, and these Deployments differ. */
  private void compared(String revision, String... differing) {
    argo.edit(
        APP,
        application -> {
          Map<String, Object> status = application.get("status");
          status.put(
              "sync",
              Map.of(
                  "revision", revision, "status", differing.length == 0 ? "Synced" : "OutOfSync"));
          status.put(
              "resources",
              Stream.of(differing)
                  .map(name -> Map.of("kind", "Deployment", "name", name, "status", "OutOfSync"))
                  .toList());
          return application;
        });
  }

  private void pause() {
    handlers.act(PauseAutosync.CONTRACT, new PauseAutosync.Input(APP, shop.namespace()));
  }

  private EndPause.Output endPause() {
    return handlers.output(
        EndPause.CONTRACT,
        new EndPause.Input(APP, shop.namespace(), "ccc333", List.of("Deployment/api"), ""));
  }

  private String pauseState() {
    return handlers
        .output(
            ReadPauseStatus.CONTRACT,
            new ReadPauseStatus.Input(APP, shop.namespace(), "", TraceFault.GitFix.NONE))
        .state();
  }

  private Map<String, Object> automated() {
    return argo.now(APP).get("spec", "syncPolicy", "automated");
  }

  @Test
  void aFieldOfNobodyIsSaidToStay() {
    assertThat(controllersOf("/spec/replicas"))
        .extracting(
            FindControllers.Output::reverts,
            FindControllers.Output::tool,
            found -> found.where().english())
        .containsExactly(false, "", "");
  }

  @Test
  void anAutoscalerControlsTheReplicasAndNothingElse() {
    shop.create(
        """
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: load }
        spec: { minReplicas: 2, maxReplicas: 5, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: api } }
        """);

    assertThat(controllersOf("/spec/replicas").reverts()).isTrue();
    assertThat(controllersOf("/spec/replicas").where().english())
        .contains("HorizontalPodAutoscaler %s/load (spec.minReplicas".formatted(shop.namespace()));
    assertThat(controllersOf("/spec/template").reverts()).isFalse();
  }

  @Test
  void selfHealRevertsAllButWhatItIgnores() {
    deployedByArgo("{ selfHeal: true }");
    editSpec(
        "ignoreDifferences",
        List.of(Map.of("kind", "Deployment", "jsonPointers", List.of("/spec/replicas"))));

    assertThat(controllersOf("/spec/template").reverts()).isTrue();
    assertThat(controllersOf("/spec/template").where().english())
        .contains("https://git.example.com/shop.git, at main, in deploy/");
    assertThat(controllersOf("/spec/replicas").reverts()).isFalse();
    assertThat(controllersOf("/spec/replicas").where().english()).contains("The next release");
  }

  @Test
  void aPauseThatAnApplicationSetWouldEndIsRefusedBeforeTheApproval() {
    deployedByArgo("{ selfHeal: true }");
    generatedBy(
        "{ ignoreApplicationDifferences: [{ name: another, jsonPointers: [/spec/syncPolicy] }] }");

    assertThat(controllersOf("").chain())
        .containsExactly(
            "Application %s/api".formatted(shop.namespace()),
            "ApplicationSet %s/shops".formatted(shop.namespace()));
    assertThat(controllersOf("").pauseHolds()).isFalse();
    assertThatThrownBy(() ->
            handlers.look(PauseAutosync.CONTRACT, new PauseAutosync.Input(APP, shop.namespace())))
        .isInstanceOf(RunbookException.class)
        .hasMessageContaining("ignoreApplicationDifferences");
  }

  @Test
  void anApplicationSetThatIgnoresTheSyncPolicyAllowsAPause() {
    deployedByArgo("{ selfHeal: true }");
    generatedBy("{ ignoreApplicationDifferences: [{ jqPathExpressions: [.spec.syncPolicy] }] }");
    pause();

    assertThat(automated()).containsEntry("enabled", false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"{ enabled: true } | false", "{ prune: true } | true"})
  void aParentEndsAPauseOnlyIfItsManifestHasTheField(String automated, boolean holds) {
    deployedByArgo(automated);
    argo.application("root", "{ selfHeal: true }");
    argo.edit(
        APP,
        application -> {
          application
              .getMetadata()
              .setAnnotations(
                  Map.of(
                      "argocd.argoproj.io/tracking-id", "root:argoproj.io/Application:argocd/api"));
          return application;
        });

    assertThat(controllersOf("").pauseHolds()).isEqualTo(holds);
  }

  @Test
  void aPauseEndsWithTheSettingsExactlyAsTheyWere() {
    deployedByArgo("{ enabled: true, prune: true }");
    pause();
    assertThat(pauseState()).isEqualTo("faulty");
    compared("ccc333", "api");
    assertThat(pauseState()).isEqualTo("unknown");

    assertThat(endPause().on()).isTrue();
    assertThat(automated()).isEqualTo(Map.of("enabled", true, "prune", true));
    assertThat(argo.now(APP).getMetadata().getAnnotations()).isEmpty();
    assertThat(pauseState()).isEqualTo("on");
  }

  @Test
  void whatTheFirstApprovalDidNotCoverIsLeftForAnother() {
    deployedByArgo("{ prune: true }");
    pause();
    compared("ddd444");
    assertThat(endPause().because().english()).contains("the commit that was checked");
    compared("ccc333", "api", "web");
    assertThat(endPause().because().english())
        .contains("Deployment/web")
        .doesNotContain("Deployment/api");
    compared("ccc333");
    editSpec("project", "other");
    assertThat(endPause().because().english()).contains("has been changed since");
    assertThat(automated()).containsEntry("enabled", false);

    RestoreAutosync.Input restore = new RestoreAutosync.Input(APP, shop.namespace());
    SortedMap<String, Object> approved = handlers.look(RestoreAutosync.CONTRACT, restore).facts();
    compared("eee555", "web");
    Refusals.assertStale(
        () ->
            handlers.act(
                RestoreAutosync.CONTRACT, restore, RealAttempt.approved(Json.tree(approved))),
        "eee555");
    compared("ccc333");
    handlers.act(RestoreAutosync.CONTRACT, restore, RealAttempt.approved(Json.tree(approved)));
    assertThat(automated()).isEqualTo(Map.of("prune", true));
  }

  @Test
  void whatAPersonPausedIsNotResumedUnasked() {
    deployedByArgo("{ enabled: false }");
    compared("ccc333");

    assertThat(endPause().on()).isFalse();
    assertThat(automated()).containsEntry("enabled", false);
  }

  @Test
  void nothingIsDoneToAnotherApplicationOfTheSameName() {
    deployedByArgo("{ prune: true }");
    pause();
    compared("ccc333");
    RealAttempt ofAnother =
        RealAttempt.approved(new TreeMap<>(Map.of(PauseAutosync.UID, "another")));
    RefreshSource.Input refresh = new RefreshSource.Input("Application", shop.namespace(), APP);

    Refusals.assertStale(
        () ->
            handlers.act(
                EndPause.CONTRACT,
                new EndPause.Input(APP, shop.namespace(), "ccc333", List.of(), ""),
                ofAnother),
        "another");
    Refusals.assertStale(() -> handlers.act(RefreshSource.CONTRACT, refresh, ofAnother), "another");
    handlers.act(RefreshSource.CONTRACT, refresh);
    assertThat(argo.now(APP).getMetadata().getAnnotations())
        .containsEntry("argocd.argoproj.io/refresh", "normal");
    assertThat(automated()).containsEntry("enabled", false);
  }

  @Test
  void aKindThatMayNotBeListedIsNamedIfTheClusterHasIt() {
    HandlersOnCluster narrow =
        shop.onCluster()
            .handlersOf(
                HandlersOnCluster.permissions(FindControllers.CONTRACT, TraceFault.CONTRACT)
                    .stream()
                    .filter(right -> !Set.of("autoscaling", "flagger.app").contains(right.group()))
                    .toList());

    FindControllers.Output found =
        narrow.output(
            FindControllers.CONTRACT,
            new FindControllers.Input(
                "", "Deployment", shop.namespace(), "api", "/spec/replicas", "argocd"));

    assertThat(found.where().english())
        .contains("may not list objects of the kind HorizontalPodAutoscaler,")
        .doesNotContain("Canary");
  }
}
