package dev.tasuki.diagnosis.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class PodNamesTest {
  private static final Map<String, String> PODS =
      Map.ofEntries(
          Map.entry("Deployment/api", "api-784df774cd-dvjj5"),
          Map.entry("Deployment/api-gateway", "api-gateway-6db4949b55-cm7c9"),
          Map.entry("Deployment/api-v2", "api-v2-88fcbf7d7-lzg9h"),
          Map.entry("Rollout/api-2", "api-2-57bc55fbd-hdjt4"),
          Map.entry("StatefulSet/api", "api-0"),
          Map.entry("StatefulSet/api-db", "api-db-0"),
          Map.entry("DaemonSet/api", "api-hptp5"),
          Map.entry("DaemonSet/api-https", "api-https-hptp5"),
          Map.entry("CronJob/api", "api-29979120-x2x7k"),
          Map.entry("Job/migrate", "migrate-x2x7k"),
          Map.entry("Job/migrate-2", "migrate-2-x2x7k"),
          Map.entry("Pod/api", "api"),
          Map.entry("Pod/api-debug", "api-debug"));

  @Test
  void anOwnerHasItsOwnPodsAndNoneOfANeighbour() {
    PODS.forEach((owner, pod) ->
        assertThat(PODS.values().stream().filter(PodNames.of(owner)::include))
            .as(owner)
            .containsExactly(pod));
  }

  @Test
  void aNameThatTheApiServerHasShortenedIsRecognized() {
    for (int length = 40; length <= 63; length++) {
      String name = "a".repeat(length);
      String base = name + "-784df774cd-";
      String pod = base.substring(0, Math.min(58, base.length())) + "dvjj5";

      assertThat(PodNames.of("Deployment/" + name).include(pod)).as(pod).isTrue();
    }
  }
}
