package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.kubernetes.container.PodWorks;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload;
import dev.tasuki.catalogue.kubernetes.workload.Restart;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.catalogue.kubernetes.workload.SetResources;
import dev.tasuki.catalogue.kubernetes.workload.WorkloadHealth;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.error.RunbookError;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Restarts, rollbacks, resizes and waits, where containers really run and crash. */
@OnlyInLongSuite
@Tag(LongSuite.PODS)
class ServingPodsContainersIT {
  private static final Duration TRIAL = Duration.ofSeconds(25);
  private static final String SERVES = "trap 'exit 0' TERM; sleep 3600 & wait";

  /** It has no readiness probe, so it is Ready until it has read its setting. */
  private static final String READS_LATE =
      "sleep 10; [ $POOL = 10 ] || { echo 'FATAL: POOL must be a number'; exit 1; }; " + SERVES;

  @RegisterExtension private final ContainerShop shop = new ContainerShop();
  private HandlersOnCluster handlers;

  @BeforeEach
  void open() {
    handlers = shop.handlers(PodWorks.NONE);
    pool("10");
  }

  private void pool(String value) {
    shop.apply(
        "---\n{ apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { POOL: '%s' } }"
            .formatted(value));
  }

  private void deploy(String kind, int replicas, String script) {
    shop.apply(
        """
        apiVersion: apps/v1
        kind: %s
        metadata: { name: api }
        spec:
          replicas: %d
          selector: { matchLabels: { app: api } }
          template:
            metadata: { labels: { app: api } }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: app
                  image: %s
                  command: [sh, -c, "%s"]
                  envFrom: [{ configMapRef: { name: settings } }]
                  resources: { limits: { memory: 32Mi, ephemeral-storage: 10Mi } }
        """
            .formatted(kind, replicas, shop.image("app:v1"), script));
  }

  /** The names of its pods, once they have been Ready for a second that is over. */
  private List<String> serving(int count) {
    shop.await(() -> ready().size() == count && shop.pods().size() == count);
    Instant then = Instant.now();
    shop.await(() -> Instant.now().isAfter(then.plusSeconds(1)));
    return ready();
  }

  private List<String> ready() {
    return shop.pods().stream()
        .filter(pod -> PodFields.ready(pod) && !PodFields.terminating(pod))
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  private void awaitCrashOf(String script) {
    shop.await(() ->
        shop.pods().stream()
            .filter(pod -> script.equals(command(pod)) && !PodFields.ready(pod))
            .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
            .anyMatch(status -> status.getRestartCount() > 0));
  }

  private static String command(Pod pod) {
    return pod.getSpec().getContainers().getFirst().getCommand().getLast();
  }

  private Restart.Output restart(String kind, boolean all) {
    return handlers.output(
        Restart.CONTRACT,
        new Restart.Input(kind, shop.namespace(), "api", all, TRIAL, Duration.ofMinutes(2), false),
        RealAttempt.ungated().input(Map.of("kind", kind)));
  }

  private WorkloadHealth.Output hopeless(String of, Instant since) {
    var input = new WorkloadHealth.Input(shop.namespace(), of, Optional.of(since));
    WorkloadHealth.Output[] last = new WorkloadHealth.Output[1];
    shop.await(() -> {
      last[0] = handlers.output(WorkloadHealth.CONTRACT, input);
      return last[0].hopeless();
    });
    return last[0];
  }

  @Test
  void aBadConfigMapCostsNoServingPodWhetherOrNotOneFailsAlready() {
    deploy("Deployment", 4, READS_LATE);
    List<String> before = serving(4);
    pool("ten");

    assertRefused(
        RunbookError.ROLLOUT_STOPPED,
        () -> restart("Deployment", true),
        "exits with 1: FATAL: POOL must be a number",
        "old pods that still serve: 4",
        "ConfigMap settings was changed at");
    assertThat(serving(4)).isEqualTo(before);

    Instant since = Instant.now();
    shop.client().pods().inNamespace(shop.namespace()).withName(before.getFirst()).delete();
    assertThat(hopeless("Deployment/api", since).seen().en())
        .contains("of 4 available", "exits with 1: FATAL: POOL must be a number");
    assertRefused(
        RunbookError.ROLLOUT_STOPPED,
        () -> restart("Deployment", true),
        "old pods that still serve: 3");
    assertThat(ready()).containsAll(before.subList(1, 4));
  }

  @Test
  void aStatefulSetIsRestartedPodByPod() {
    deploy("StatefulSet", 2, SERVES);
    serving(2);

    Restart.Output done = restart("StatefulSet", true);

    assertThat(done.deleted()).containsExactly("api-1", "api-0");
    assertThat(done.serving()).isEqualTo(2);
  }

  @Test
  void twoBadReleasesInARowGoBackToTheOneThatServes() {
    deploy("Deployment", 2, SERVES);
    serving(2);
    // As a readiness probe would, this keeps a pod that crashes at once from counting as available.
    shop.client()
        .apps()
        .deployments()
        .inNamespace(shop.namespace())
        .withName("api")
        .accept(it -> it.getSpec().setMinReadySeconds(10));
    for (String script : List.of("exit 2", "exit 3")) {
      deploy("Deployment", 2, script);
      awaitCrashOf(script);
    }

    InspectWorkload.Release release =
        handlers
            .output(
                InspectWorkload.CONTRACT,
                new InspectWorkload.Input(shop.namespace(), "Deployment/api", 0))
            .release();

    assertThat(release.previous()).isEqualTo(1);
    assertThat(release.passedOver()).containsExactly(2L);
  }

  @Test
  void aRollbackToARevisionThatCrashesTodayCostsNoServingPod() {
    deploy("Deployment", 2, READS_LATE);
    serving(2);
    deploy("Deployment", 2, SERVES);
    shop.await(() -> shop.pods().stream().allMatch(pod -> command(pod).equals(SERVES)));
    List<String> before = serving(2);
    pool("ten");

    assertRefused(
        RunbookError.ROLLOUT_STOPPED,
        () ->
            handlers.act(
                Rollout.CONTRACT,
                new Rollout.Input("undo", "Deployment", shop.namespace(), "api", 1, TRIAL),
                RealAttempt.ungated().input(Map.of("kind", "Deployment", "op", "undo"))),
        "FATAL: POOL must be a number");
    assertThat(ready()).containsAll(before);
  }

  @Test
  void aContainerThatIsKilledAtItsStartIsNotResizedInPlace() {
    String script = "dd if=/dev/zero of=/dev/null bs=36M count=1 || exit 137; " + SERVES;
    deploy("Deployment", 1, script);
    awaitCrashOf(script);

    assertRefused(
        RunbookError.TARGET_INVALID,
        () ->
            handlers.look(
                SetResources.CONTRACT,
                new SetResources.Input(
                    "Deployment", shop.namespace(), "api", "app", "", "48Mi", "", "", true)),
        "is not running");
  }

  @Test
  void aWaitGivesUpOnAPodThatIsEvictedAgainAndAgain() {
    Instant since = Instant.now();
    deploy("Deployment", 1, "dd if=/dev/zero of=/tmp/spool bs=1M count=14; " + SERVES);

    WorkloadHealth.Output seen = hopeless("Deployment/api", since);

    assertThat(seen.evicted()).isTrue();
    assertThat(seen.seen().en()).contains("was evicted", "10Mi");
  }
}
