package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static dev.tasuki.activities.tests.kubernetes.Refusals.assertStale;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.mesh.ReadRoute;
import dev.tasuki.catalogue.mesh.ReadRoute.Destination;
import dev.tasuki.catalogue.mesh.ShiftRoute;
import dev.tasuki.values.error.RunbookError;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code mesh.route} and {@code mesh.shift} on a real API server. No mesh runs. */
class MeshRoutesIT {
  private static final String ISTIO = "networking.istio.io/v1beta1";
  private static final String ROUTE =
      """
      apiVersion: networking.istio.io/v1beta1
      kind: VirtualService
      metadata: { name: api }
      spec:
        hosts: [api]
        http:
          - route: [ { destination: { host: example.com } } ]
          - timeout: 3s
            headers: { request: { set: { x-token: kept } } }
            route:
              - { destination: { host: api.%s.svc.cluster.local, subset: v1 }, weight: 60 }
              - { destination: { host: api, subset: v2 }, weight: 40 }
      """;

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  private HandlersOnCluster handlers;
  private CustomResources routes;

  @BeforeEach
  void open() {
    routes = CustomResources.install(shop, "virtualservice-crd.yaml", ISTIO, "VirtualService");
    handlers = shop.onCluster().hirePair(ReadRoute.CONTRACT, ShiftRoute.CONTRACT);
    shop.create(ROUTE.formatted(shop.namespace()));
  }

  private List<Destination> read(String service) {
    return handlers
        .output(ReadRoute.CONTRACT, new ReadRoute.Input(shop.namespace(), service))
        .destinations();
  }

  private ShiftRoute.Input input(String namespace, String to, long had, long percent) {
    return new ShiftRoute.Input(
        namespace, "VirtualService/api", "api/v2", to, List.of(100L, 100 - had, had), percent);
  }

  private void act(ShiftRoute.Input input) {
    handlers.act(ShiftRoute.CONTRACT, input, RealAttempt.ungated());
  }

  private List<Long> shift(long percent) {
    act(input(shop.namespace(), "api/v1", 40, percent));
    return read("api").stream().map(Destination::weight).toList();
  }

  @Test
  void readyPodsAreCountedForEachSubset() {
    var _ = CustomResources.install(shop, "destinationrule-crd.yaml", ISTIO, "DestinationRule");
    shop.deployment("api", 2);
    shop.create(
        """
        apiVersion: v1
        kind: Service
        metadata: { name: api }
        spec: { selector: { app: api }, ports: [ { port: 80 } ] }
        """);
    assertThat(read("api")).extracting(Destination::ready).containsOnly(-1L);
    shop.create(
        """
        apiVersion: networking.istio.io/v1beta1
        kind: DestinationRule
        metadata: { name: api }
        spec: { host: api, subsets: [ { name: v1, labels: { app: api } }, { name: v2, labels: { version: v2 } } ] }
        """);
    shop.awaitRunning(2);

    assertThat(read("api"))
        .containsExactly(
            new Destination(0, "example.com", 100, -1, -1),
            new Destination(1, "api/v1", 60, 2, 2),
            new Destination(1, "api/v2", 40, 0, 0));
    assertThat(read("other")).isEmpty();
  }

  @Test
  void aRepeatMovesNothingTwiceNothingGoesBackUnaskedAndZeroRestoresTheRoute() {
    Map<String, Object> before = routes.get("api").getAdditionalProperties();

    assertThat(shift(50)).containsExactly(100L, 80L, 20L);
    assertThat(shift(50)).containsExactly(100L, 80L, 20L);
    assertThat(shift(100)).containsExactly(100L, 100L, 0L);
    assertThat(shift(10)).containsExactly(100L, 100L, 0L);
    shift(0);

    assertThat(routes.get("api").getAdditionalProperties()).isEqualTo(before);
    shop.onCluster().assertAccepted(3, "patch", "virtualservices");
  }

  @Test
  void whatIsGuardedEditedOrReplacedIsLeftAlone() {
    assertRefused(
        RunbookError.TARGET_UNTOUCHABLE, () -> act(input("kube-system", "api/v1", 40, 50)));
    assertRefused(
        RunbookError.TARGET_INVALID,
        () -> act(input(shop.namespace(), "example.com", 40, 50)),
        "no rule");
    assertRefused(
        RunbookError.TARGET_INVALID,
        () -> act(input(shop.namespace(), "api/v1", 20, 50)),
        "somebody changed");
    ShiftRoute.Input input = input(shop.namespace(), "api/v1", 40, 50);
    var look = handlers.look(ShiftRoute.CONTRACT, input, RealAttempt.ungated());
    assertThat(look.effects()).containsExactly("[1] api/v1: 60 → 80", "[1] api/v2: 40 → 20");
    shop.client().resource(routes.get("api")).delete();
    shop.create(ROUTE.formatted(shop.namespace()).replace("example.com", "example.org"));

    assertStale(
        () -> handlers.act(ShiftRoute.CONTRACT, input, RealAttempt.approved(look.facts())),
        "uid",
        "destinations");
  }

  @Test
  void aBackendOfAnHttpRouteWithoutAWeightHasTheWeightOne() {
    var _ =
        CustomResources.install(
            shop, "httproute-crd.yaml", "gateway.networking.k8s.io/v1", "HTTPRoute");
    shop.create(
        """
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: { name: split }
        spec:
          parentRefs: [ { kind: Service, name: web } ]
          rules: [ { backendRefs: [ { name: old, weight: 9 }, { name: new } ] } ]
        """);

    act(
        new ShiftRoute.Input(
            shop.namespace(), "HTTPRoute/split", "new", "old", List.of(9L, 1L), 100));

    assertThat(read("web"))
        .containsExactly(new Destination(0, "old", 10, 0, 0), new Destination(0, "new", 0, 0, 0));
  }
}
