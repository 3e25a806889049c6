package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.diagnosis.Gatherer;
import dev.tasuki.activities.diagnosis.metrics.MetricSources;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.container.PodWorks;
import dev.tasuki.activities.kubernetes.control.ApplicationSearch;
import dev.tasuki.activities.kubernetes.control.ManagementCheckup;
import dev.tasuki.activities.kubernetes.control.RunningSync;
import dev.tasuki.activities.kubernetes.node.Uploads;
import dev.tasuki.activities.shipped.ShippedHandlers;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.argocd.PauseAutosync;
import dev.tasuki.catalogue.argocd.TerminateOperation;
import dev.tasuki.catalogue.gitops.FindControllers;
import dev.tasuki.catalogue.gitops.RefreshSource;
import dev.tasuki.catalogue.kubernetes.GetObject;
import dev.tasuki.catalogue.kubernetes.ListObjects;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.object.KubernetesObject;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.controlplane.Logins;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Argo CD runs in one real API server, and the workload in another. Tasuki has only the printed
 * roles in the management cluster.
 */
class ManagementClusterIT {
  @RegisterExtension private static final Shop SHOP = Shop.withNodes(1);
  @TempDir private static Path folder;
  private static ControlPlane plane;
  private static Shop argo;
  private static ClusterRoles roles;

  private final List<ConfiguredClusters> opened = new ArrayList<>();

  @BeforeAll
  static void start() throws IOException {
    plane = ControlPlane.start(SharedControlPlane.programs(), folder.resolve("plane"));
    argo = Shop.open(plane, "gitops", 0);
    for (Shop one : List.of(SHOP, argo)) {
      var _ =
          CustomResources.install(
              one, "application-crd.yaml", "argoproj.io/v1alpha1", "Application");
    }
    roles =
        ClusterRoles.of(
                Stream.of(FindControllers.CONTRACT, PauseAutosync.CONTRACT, RefreshSource.CONTRACT)
                    .map(contract -> contract.facts(new TreeMap<>()))
                    .toList())
            .ofManagement();
    Logins least =
        new Logins(
            plane.identity("reader", roles.read()), plane.identity("changer", roles.change()));
    Files.writeString(folder.resolve("management.yml"), least.kubeconfig("it"));
    ApiAccess admin = SHOP.plane().admin();
    Files.writeString(folder.resolve("real.yml"), new Logins(admin, admin).kubeconfig("it"));
  }

  @AfterAll
  static void stop() {
    if (plane != null) {
      argo.close();
      plane.close();
    }
  }

  @AfterEach
  void disconnect() {
    opened.forEach(ConfiguredClusters::close);
  }

  @Test
  void theChainGoesOnInTheManagementClusterWhoseParentsMayOnlyBeRefreshed() throws IOException {
    application(argo, "root", "name: in-cluster", "");
    application(argo, "stranger", "name: in-cluster", "");
    application(argo, "web", "name: real", "root");
    HandlerList handlers = ShippedHandlers.on(managed(), PodWorks.NONE, Uploads.NONE);

    FindControllers.Output found = controllers(handlers, deployedBy("web"));

    assertThat(found.chain())
        .containsExactly(
            "Application gitops/web (management)", "Application gitops/root (management)");
    assertThat(found.pauseHolds()).isTrue();
    assertThat(act(handlers, RefreshSource.CONTRACT, refresh("root")).changed()).isTrue();
    assertThatThrownBy(() -> act(handlers, RefreshSource.CONTRACT, refresh("stranger")))
        .hasMessageContaining("deploys to management itself");
    assertThatThrownBy(() -> act(handlers, PauseAutosync.CONTRACT, pause("root")))
        .hasMessageContaining("deploys to management itself");
  }

  @Test
  void theApprovalNamesTheManagementClusterAndIsVoidForAnother() throws IOException {
    application(argo, "cart", "server: \"" + SHOP.client().getMasterUrl() + "\"", "");
    HandlerList handlers = ShippedHandlers.on(managed(), PodWorks.NONE, Uploads.NONE);
    var pausing = handlers.of(PauseAutosync.CONTRACT);

    Look look = pausing.look(pause("cart"), RealAttempt.ungated());

    assertThat(look.facts()).containsEntry("cluster", "management");
    assertThat(look.effects())
        .contains("Application \"gitops/cart\" is in the management cluster management");
    var renamed =
        ShippedHandlers.on(
            clusters("hub", "{ cluster: hub, namespace: gitops }"), PodWorks.NONE, Uploads.NONE);
    assertThatThrownBy(() ->
            renamed
                .of(PauseAutosync.CONTRACT)
                .act(pause("cart"), RealAttempt.approved(look.facts())))
        .hasMessageContaining("cluster: was \"management\", is \"hub\"");
    assertThat(pausing.act(pause("cart"), RealAttempt.approved(look.facts())).changed()).isTrue();
    assertThat(read(handlers, "cart").at("/spec/syncPolicy/automated/enabled").asText())
        .isEqualTo("false");
    assertThat(read(handlers, "cart").path("cluster").asText()).isEqualTo("management");
  }

  @Test
  void anApplicationThatDeploysElsewhereIsNeitherShownNorChanged() throws IOException {
    application(argo, "billing", "name: prod-b", "");
    application(argo, "search", "name: real", "");
    HandlerList handlers = ShippedHandlers.on(managed(), PodWorks.NONE, Uploads.NONE);

    FindControllers.Output found = controllers(handlers, deployedBy("billing"));

    assertThat(found.pauseHolds()).isFalse();
    assertThat(found.where().english())
        .contains("deploys to \"prod-b\"", "clusters.real.argocd.destinations");
    assertThatThrownBy(() -> act(handlers, PauseAutosync.CONTRACT, pause("billing")))
        .hasMessageContaining("prod-b");
    assertThatThrownBy(() -> read(handlers, "billing")).hasMessageContaining("prod-b");
    var all =
        Json.convert(
            Map.of(
                "apiVersion",
                "argoproj.io/v1alpha1",
                "kind",
                "Application",
                "namespace",
                "argocd",
                "fields",
                "",
                "selector",
                "",
                "limit",
                100,
                "labelKeys",
                List.of()),
            ListObjects.Input.class);
    assertThat(act(handlers, ListObjects.CONTRACT, all).output().items())
        .extracting(KubernetesObject::name)
        .contains("search")
        .doesNotContain("billing");
  }

  @Test
  void anApplicationThatIsGivenAnotherDestinationMeanwhileIsNotChanged() throws IOException {
    application(argo, "moving", "name: real", "");
    HandlerList handlers = ShippedHandlers.on(managed(), PodWorks.NONE, Uploads.NONE);
    RealAttempt attempt =
        RealAttempt.ungated()
            .beforeChange(() ->
                argo.client()
                    .genericKubernetesResources("argoproj.io/v1alpha1", "Application")
                    .inNamespace("gitops")
                    .withName("moving")
                    .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"destination\":{\"name\":\"prod-b\"}}}"));

    assertThatThrownBy(() -> handlers.of(PauseAutosync.CONTRACT).act(pause("moving"), attempt))
        .hasMessageContaining("prod-b");
  }

  @Test
  void ofTwoApplicationsWithOneNameTheDestinationDecides() throws IOException {
    try (Shop twin = Shop.open(plane, SHOP.namespace(), 0)) {
      application(SHOP, "theirs", "name: prod-b", "");
      application(twin, "theirs", "name: real", "");
      application(SHOP, "ours", "server: https://kubernetes.default.svc", "");
      application(twin, "ours", "server: https://kubernetes.default.svc", "");
      application(SHOP, "both", "name: in-cluster", "");
      application(twin, "both", "name: real", "");
      HandlerList handlers = ShippedHandlers.on(managed(), PodWorks.NONE, Uploads.NONE);
      String in = SHOP.namespace();

      assertThat(controllers(handlers, deployedBy(in + "_theirs")).chain())
          .containsExactly("Application " + in + "/theirs (management)");
      assertThat(controllers(handlers, deployedBy(in + "_ours")).chain())
          .containsExactly("Application " + in + "/ours");
      assertThat(controllers(handlers, deployedBy(in + "_both")).where().english())
          .contains("More than one Application");
      assertThatThrownBy(
              () -> act(handlers, PauseAutosync.CONTRACT, new PauseAutosync.Input("both", in)))
          .hasMessageContaining("More than one Application");
    }
  }

  @Test
  void withoutTheSettingUsersAreToldHowToDeclareIt() throws IOException {
    HandlerList handlers =
        ShippedHandlers.on(clusters("management", "{}"), PodWorks.NONE, Uploads.NONE);
    String hint = "name it under clusters.real, as in \"argocd: { cluster: management }\"";

    assertThat(controllers(handlers, deployedBy("unknown")).where().english()).contains(hint);
    assertThatThrownBy(() -> act(handlers, PauseAutosync.CONTRACT, pause("unknown")))
        .hasMessageContaining(hint);
  }

  @Test
  void theDiagnosisReadsTheSyncsOfTheManagementCluster() throws IOException {
    application(argo, "api", "name: real", "");
    SHOP.deployment("api", 1);
    SHOP.edit(
        SHOP.deployed("api"),
        it ->
            it.getMetadata()
                .getAnnotations()
                .put("argocd.argoproj.io/tracking-id", "api:apps/Deployment:shop/api"));
    ApplicationSearch search = new ApplicationSearch(managed(), RealAttempt.CLUSTER);

    Snapshot snapshot =
        new Gatherer(SHOP.client(), search, InstantSource.system(), MetricSources.NONE)
            .gather(new Diagnose.Input(SHOP.namespace(), "Deployment/api", Duration.ofHours(1)));

    assertThat(Json.write(snapshot.objects())).contains("aaa111");
  }

  @Test
  void aParentsSyncIsTerminatedOnlyIfItIsTheOneThatWasNamed() throws IOException {
    application(argo, "top", "name: in-cluster", "");
    application(argo, "under", "name: real", "top");
    HandlerList handlers = ShippedHandlers.on(managed(), PodWorks.NONE, Uploads.NONE);
    var approved = new TerminateOperation.Input("top", "gitops", startSync("top", "03:00"));
    Look look = handlers.of(TerminateOperation.CONTRACT).look(approved, RealAttempt.ungated());
    var later = new TerminateOperation.Input("top", "gitops", startSync("top", "03:05"));

    assertThat(
            handlers
                .of(TerminateOperation.CONTRACT)
                .act(approved, RealAttempt.approved(look.facts()))
                .changed())
        .isFalse();
    assertThatThrownBy(() ->
            act(
                handlers,
                TerminateOperation.CONTRACT,
                new TerminateOperation.Input("top", "gitops", "")))
        .hasMessageContaining("deploys to management itself");
    assertThat(act(handlers, TerminateOperation.CONTRACT, later).output().phase())
        .isEqualTo("Terminating");
  }

  /** Returns the sync's id. */
  private static String startSync(String application, String time) {
    var running =
        argo.client()
            .genericKubernetesResources("argoproj.io/v1alpha1", "Application")
            .inNamespace("gitops")
            .withName(application)
            .patch(
                PatchContext.of(PatchType.JSON_MERGE),
                """
                { "operation": { "sync": {} }, "status": { "operationState": { "phase": "Running", "operation": { "sync": {} },
                  "startedAt": "2026-11-29T%s:00Z", "syncResult": { "revision": "bbb222" } } } }
                """
                    .formatted(time));
    return RunningSync.of(Json.mapper().valueToTree(running)).orElseThrow().id();
  }

  @Test
  void theDoctorCountsTheApplicationsOrSaysWhatToDeclare() throws IOException {
    application(argo, "counted", "name: real", "");

    assertThat(checked("gitops"))
        .startsWith("Argo CD in management has Applications that deploy to real");
    assertThat(checked("argocd"))
        .isEqualTo("no Application in the namespace argocd of management deploys to real");
  }

  private String checked(String namespace) throws IOException {
    SortedMap<String, ClusterSettings> settings =
        settings("management", "{ cluster: management, namespace: %s }".formatted(namespace));
    try (ConfiguredClusters clusters = new ConfiguredClusters(settings)) {
      return new ManagementCheckup(
              settings.get("real"),
              settings.get("management"),
              clusters,
              () -> new TreeMap<>(Map.of("one", roles)),
              Locale.ENGLISH)
          .look()
          .getFirst()
          .text();
    }
  }

  private static void application(Shop in, String name, String destination, String parent) {
    in.create(
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: { name: %s, annotations: { argocd.argoproj.io/tracking-id: "%s" } }
        spec:
          destination: { %s }
          source: { repoURL: "https://git.example.com/shop.git", path: deploy }
          syncPolicy: { automated: { selfHeal: true } }
        status: { history: [{ id: 1, revision: aaa111, deployedAt: "2026-11-28T03:00:00Z" }] }
        """
            .formatted(name, parent, destination));
  }

  /** Creates a ConfigMap that the Application tracks, and returns its name. */
  private static String deployedBy(String application) {
    String name = application.replace('_', '-');
    SHOP.create(
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: %s, annotations: { argocd.argoproj.io/tracking-id: "%s:/ConfigMap:shop/x" } }
        """
            .formatted(name, application));
    return name;
  }

  private static FindControllers.Output controllers(HandlerList handlers, String name) {
    return act(
            handlers,
            FindControllers.CONTRACT,
            new FindControllers.Input("", "ConfigMap", SHOP.namespace(), name, "/data", "argocd"))
        .output();
  }

  private static JsonNode read(HandlerList handlers, String name) {
    var input =
        Json.convert(
            Map.of(
                "apiVersion",
                "argoproj.io/v1alpha1",
                "kind",
                "Application",
                "namespace",
                "argocd",
                "name",
                name),
            GetObject.Input.class);
    return Json.mapper().valueToTree(act(handlers, GetObject.CONTRACT, input).output());
  }

  private static PauseAutosync.Input pause(String name) {
    return new PauseAutosync.Input(name, "argocd");
  }

  private static RefreshSource.Input refresh(String name) {
    return new RefreshSource.Input("Application", "gitops", name);
  }

  private static <I extends Record, O> Outcome<O> act(
      HandlerList handlers, ActionContract<I, O> contract, I input) {
    return handlers.of(contract).act(input, RealAttempt.ungated());
  }

  private ConfiguredClusters managed() throws IOException {
    return clusters("management", "{ cluster: management, namespace: gitops }");
  }

  private ConfiguredClusters clusters(String management, String argoCd) throws IOException {
    opened.add(new ConfiguredClusters(settings(management, argoCd)));
    return opened.getLast();
  }

  private static SortedMap<String, ClusterSettings> settings(String management, String argoCd)
      throws IOException {
    String yaml =
        """
        clusters:
          real: { kubeconfig: real.yml, context: it, change: { context: it-changes }, argocd: %s }
          %s: { kubeconfig: management.yml, context: it, change: { context: it-changes } }
        """
            .formatted(argoCd, management);
    Path file = Files.writeString(folder.resolve("tasuki.yml"), yaml);
    return ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow().clusters();
  }
}
