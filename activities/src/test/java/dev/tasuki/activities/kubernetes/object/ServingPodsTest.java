package dev.tasuki.activities.kubernetes.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServingPodsTest {
  @ParameterizedTest
  @CsvSource({"Deployment, readyReplicas", "DaemonSet, numberReady", "Job, ready"})
  void aDeletedWorkloadTakesItsReadyPodsUnlessItOrphansThem(String kind, String field) {
    GenericKubernetesResource workload = object(kind, Map.of(field, 3));

    assertThat(Text.inEnglish(ServingPods.deletedWith(workload, false)))
        .containsExactly("serving pods at stake: 3");
    assertThat(ServingPods.deletedWith(workload, true)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"True, 1", "False, 0"})
  void aDeletedPodCountsIfItIsReady(String ready, int count) {
    List<Map<String, String>> conditions =
        List.of(
            Map.of("type", "PodScheduled", "status", "True"),
            Map.of("type", "Ready", "status", ready));
    GenericKubernetesResource pod = object("Pod", Map.of("conditions", conditions));

    assertThat(Text.inEnglish(ServingPods.deletedWith(pod, true)))
        .containsExactly("serving pods at stake: " + count);
  }

  @Test
  void nothingIsSaidOfAnObjectWithoutPods() {
    assertThat(ServingPods.deletedWith(object("Service", Map.of()), false)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"Deployment, 3, 0", "Deployment, 1, 2", "StatefulSet, 3, 2", "StatefulSet, 0, 3"})
  void aScaleDownFromFiveWithThreeReadyCountsWhatItMayStop(String kind, int to, int count) {
    assertThat(ServingPods.scaledDown(object(kind, Map.of("readyReplicas", 3)), 5, to).english())
        .isEqualTo("serving pods at stake: " + count);
  }

  private static GenericKubernetesResource object(String kind, Map<String, Object> status) {
    GenericKubernetesResource object = new GenericKubernetesResource();
    object.setKind(kind);
    object.setAdditionalProperty("status", status);
    return object;
  }
}
