package dev.tasuki.activities.kubernetes.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

/** Which changes get advice for Helm 3. {@code Helm3UpgradeIT} follows it with the real one. */
class HelmRecordTest {
  private static final Map<String, String> OF_HELM = Map.of("meta.helm.sh/release-name", "shop");

  private static GenericKubernetesResource service(
      String apiVersion, Map<String, String> annotations, IntStream ports) {
    List<?> entries = ports.mapToObj(port -> Map.of("name", "p" + port, "port", port)).toList();
    return Json.convert(
        Map.of(
            "apiVersion",
            apiVersion,
            "kind",
            "Service",
            "metadata",
            Map.of("name", "api", "namespace", "shop", "annotations", annotations),
            "spec",
            Map.of("ports", entries)),
        GenericKubernetesResource.class);
  }

  private static List<String> advice(
      String apiVersion, Map<String, String> annotations, IntStream ports) {
    return Text.inEnglish(
        HelmRecord.advice(
            service(apiVersion, annotations, IntStream.of(1, 2)),
            () -> service(apiVersion, annotations, ports)));
  }

  @Test
  void anAddedEntryGetsACommandAndOneThatMovesOrGoesGetsNone() {
    assertThat(advice("v1", OF_HELM, IntStream.of(1, 2, 3)))
        .last()
        .isEqualTo(
            "kubectl patch service api -n shop --type=strategic -p '{\"spec\":{\"ports\":[{\"port\":3,\"$patch\":\"delete\"}]}}'");
    assertThat(advice("v1", OF_HELM, IntStream.of(2, 1))).isEmpty();
    assertThat(advice("v1", OF_HELM, IntStream.of(2))).isEmpty();
  }

  @Test
  void neitherACustomResourceNorAnObjectOutsideAReleaseGetsAdvice() {
    assertThat(advice("serving.knative.dev/v1", OF_HELM, IntStream.of(1, 2, 3))).isEmpty();
    assertThat(advice("v1", Map.of(), IntStream.of(1, 2, 3))).isEmpty();
  }

  @Test
  void entriesBeyondTheTwentiethAreCounted() {
    assertThat(advice("v1", OF_HELM, IntStream.rangeClosed(1, 25)))
        .last(InstanceOfAssertFactories.STRING)
        .contains("may keep (3)", "helm get manifest shop");
  }
}
