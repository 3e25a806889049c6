package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.MeasuredShop.step;
import static dev.tasuki.diagnosis.metrics.Signal.LATENCY;
import static dev.tasuki.diagnosis.metrics.Signal.THROTTLED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Slowness that lies between nodes, or among workloads whose calls are unknown. */
final class SlownessSourceTest {
  private final MeasuredShop shop = new MeasuredShop(1);

  /** Only cart is fast, which web calls from n1. */
  private MeasuredShop slowAroundN2(String nodeOfCart, String nodeOfPostgres) {
    return shop.slow(1, "payments", "StatefulSet/postgres", "inventory", "api", "web")
        .setting("Pod/cart", "/spec/nodeName", "'" + nodeOfCart + "'")
        .setting("Pod/postgres", "/spec/nodeName", "'" + nodeOfPostgres + "'");
  }

  @Test
  void aNodeIsNamedIfOnlyTheCallsThatEnterOrLeaveItAreSlow() {
    Snapshot snapshot = slowAroundN2("n1", "n3").snapshot();
    assertThat(Recordings.causes(snapshot)).containsExactly("node-slow Node/n2 manual");
    assertThat(Diagnoser.of(snapshot).finding().english())
        .contains("enter or leave node n2")
        .doesNotContain("just as well");
  }

  @Test
  void betweenTwoNodesBothAreNamed() {
    assertThat(Diagnoser.of(slowAroundN2("n1", "n1").snapshot()).finding().english())
        .contains("just as well", "node n1", "node n2");
  }

  @Test
  void aFastCallThatEntersTheNodeClearsItsNetwork() {
    Snapshot snapshot = slowAroundN2("n2", "n3").snapshot();
    assertThat(Recordings.causes(snapshot))
        .containsExactlyInAnyOrder(
            "slow Deployment/payments manual", "slow StatefulSet/postgres manual");
  }

  @Test
  void ofWorkloadsThatSlowedByASimilarFactorTheOneThatWasFastestIsBlamed() {
    shop.with(LATENCY, "cart", step(.004, 5, 1)).with(LATENCY, "web", step(.03, 5, 9));
    assertThat(Recordings.causes(withoutCalls())).containsExactly("slow Deployment/cart manual");
  }

  @Test
  void throttlingCountsIfAWorkloadThatMayCallItSlowedAtTheSameTime() {
    shop.with(THROTTLED, "payments", step(.05, 5, .8))
        .with(LATENCY, "payments", step(.002, 5, .01))
        .with(LATENCY, "api", step(.02, 5, .08));
    assertThat(Recordings.causes(withoutCalls()))
        .singleElement()
        .asString()
        .startsWith("cpu-throttled Deployment/payments");

    shop.with(LATENCY, "api", step(.02, 12, .08));
    assertThat(Recordings.causes(withoutCalls())).isEmpty();

    shop.with(LATENCY, "api", step(.02, 5, .08)).with(LATENCY, "payments", _ -> .002);
    assertThat(Recordings.causes(withoutCalls())).isEmpty();
  }

  /** Neither variables, ConfigMaps nor logs show who calls whom. */
  private Snapshot withoutCalls() {
    Snapshot known = shop.snapshot();
    List<ApiObject> objects =
        known.objects().stream()
            .map(one -> {
              ObjectNode copy = one.json().deepCopy();
              copy.findParents("image")
                  .forEach(container ->
                      ((ObjectNode) container).remove(List.of("env", "envFrom", "volumeMounts")));
              copy.findParents("containers").forEach(pod -> ((ObjectNode) pod).remove("volumes"));
              return Json.convert(copy, ApiObject.class);
            })
            .toList();
    return new Snapshot(
        known.at(),
        known.asked(),
        objects,
        Map.of(),
        known.answered(),
        known.unread(),
        known.series(),
        List.of());
  }
}
