package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload;
import dev.tasuki.catalogue.kubernetes.workload.SetResources;
import dev.tasuki.catalogue.kubernetes.workload.WorkloadHealth;
import dev.tasuki.values.error.RunbookError;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What handlers make of the statuses that a real kubelet wrote of failing pods. */
class WorkloadHealthIT {
  private static final String API = "Deployment/api";

  @RegisterExtension private final Shop shop = Shop.withNodes(1);

  @BeforeEach
  void deploy() {
    shop.deployment("api", 2);
    shop.awaitRunning(2);
  }

  /** Gives one pod a recorded status, as of now, and returns its name. */
  private String report(String recording) throws IOException {
    String json;
    try (InputStream in = WorkloadHealthIT.class.getResourceAsStream(recording + ".json")) {
      json =
          new String(in.readAllBytes(), StandardCharsets.UTF_8)
              .replaceAll(
                  "[-0-9]{10}T[:0-9]{8}Z", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
              .replace("\"app\"", "\"main\"");
    }
    PodStatus status = shop.client().getKubernetesSerialization().unmarshal(json, PodStatus.class);
    String pod = shop.pods().getFirst().getMetadata().getName();
    shop.editStatus(
        shop.pod(pod),
        it -> {
          it.getStatus().setPhase(status.getPhase());
          it.getStatus().setConditions(status.getConditions());
          it.getStatus().setContainerStatuses(status.getContainerStatuses());
        });
    return pod;
  }

  private WorkloadHealth.Output health(Instant since) {
    return shop.onCluster()
        .handlersOf(WorkloadHealth.CONTRACT)
        .output(
            WorkloadHealth.CONTRACT,
            new WorkloadHealth.Input(shop.namespace(), API, Optional.of(since)));
  }

  @Test
  void aContainerThatIsKilledAgainIsHopelessAndIsNotResizedInPlace() throws IOException {
    String pod = report("out-of-memory");
    var resize =
        new SetResources.Input(
            "Deployment", shop.namespace(), "api", "main", "", "48Mi", "", "", true);

    WorkloadHealth.Output seen = health(Instant.EPOCH);

    assertThat(seen.hopeless()).isTrue();
    assertThat(seen.seen().en()).endsWith(pod + " is killed at its memory limit");
    assertThat(health(Instant.now()).hopeless()).as("for a wait that began later").isFalse();
    assertRefused(
        RunbookError.TARGET_INVALID,
        () -> shop.onCluster().adminHandlers().look(SetResources.CONTRACT, resize),
        "is not running");
  }

  @Test
  void anEvictedPodThatExitedWithZeroIsNoticedAlthoughItsSuccessorIsReady() throws IOException {
    report("evicted");
    shop.await(() -> shop.pods().stream().filter(Shop::runs).count() == 2);

    WorkloadHealth.Output seen = health(Instant.EPOCH);

    assertThat(seen.evicted()).isTrue();
    assertThat(seen.hopeless()).as("after one eviction").isFalse();
  }

  @Test
  void aReleaseWhosePodsNeverServedIsPassedOver() {
    HandlersOnCluster handlers = shop.onCluster().handlersOf(InspectWorkload.CONTRACT);
    var input = new InspectWorkload.Input(shop.namespace(), API, 0);
    for (long revision : new long[] {2, 3}) {
      Map<String, String> bad = Map.of("tasuki.dev/crashes", "always", "try", "v" + revision);
      shop.edit(
          shop.deployed("api"), it -> it.getSpec().getTemplate().getMetadata().setAnnotations(bad));
      shop.await(
          () -> handlers.output(InspectWorkload.CONTRACT, input).release().revision() == revision);
    }

    InspectWorkload.Release release = handlers.output(InspectWorkload.CONTRACT, input).release();

    assertThat(release.previous()).isEqualTo(1);
    assertThat(release.passedOver()).containsExactly(2L);
  }
}
