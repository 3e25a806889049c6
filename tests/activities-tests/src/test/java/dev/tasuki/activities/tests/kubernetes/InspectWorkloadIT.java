package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.ManagedBy;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload.Output;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.values.error.RunbookError;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code kubernetes.workload}, with its own rights, on what real controllers have made. */
class InspectWorkloadIT {
  private static final String CRASHES = "tasuki.dev/crashes";

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  private HandlersOnCluster handlers;

  @BeforeEach
  void handlersOf() {
    handlers = shop.onCluster().hirePair(InspectWorkload.CONTRACT);
  }

  private Output read(String of) {
    return handlers.output(
        InspectWorkload.CONTRACT, new InspectWorkload.Input(shop.namespace(), of, 0));
  }

  private Output once(String of, Predicate<Output> condition) {
    shop.await(() -> condition.and(Output::observed).test(read(of)));
    return read(of);
  }

  private Output release(long revision, Map<String, String> annotations) {
    shop.edit(
        shop.deployed("api"),
        it -> it.getSpec().getTemplate().getMetadata().setAnnotations(annotations));
    return once("Deployment/api", it -> it.release().revision() == revision);
  }

  @Test
  void aCrashingPodLeadsToItsReleaseAndNeitherARestartNorARollbackCountsAsOne() {
    shop.deployment("api", 2);
    Instant first = once("Deployment/api", Output::done).release().at();
    // Kubernetes keeps times to the second.
    shop.await(() -> Instant.now().isAfter(first.plusSeconds(1)));
    release(2, Map.of(CRASHES, "always"));
    String pod = once("Deployment/api", it -> it.fault().restarts() > 0).fault().pod();

    Output found = read("Pod/" + pod);

    assertThat(found.workload()).isEqualTo("Deployment/api");
    assertThat(List.of(found.failing(), found.olderReady(), found.olderFailing()))
        .containsExactly(1L, 2L, 0L);
    assertThat(found.fault().status()).isEqualTo("CrashLoopBackOff");
    assertThat(found.fault().exitCode()).isEqualTo(1);
    assertThat(found.release().previous()).isEqualTo(1);
    assertThat(found.release().forwardOnly()).isFalse();
    assertThat(
            release(3, Map.of(CRASHES, "always", Rollout.RESTARTED_BY, "x")).release().previous())
        .isEqualTo(1);
    assertThat(release(4, Map.of()).release().previous()).isZero();
    assertThat(release(5, Map.of(InspectWorkload.SCHEMA_ANNOTATION, "2")).release().forwardOnly())
        .isTrue();
  }

  @Test
  void strategyAndBudgetSayHowManyPodsStayAndHowManyMust() {
    shop.deployment("api", 4);
    Output plain = once("Deployment/api", Output::done);
    shop.budget("api", 4);
    shop.awaitBudget("api", 4);
    shop.edit(
        shop.deployed("api"),
        it -> {
          it.getSpec().getStrategy().setType("Recreate");
          it.getSpec().getStrategy().setRollingUpdate(null);
        });
    Output strict = read("Deployment/api");

    assertThat(List.of(plain.kept(), plain.needed())).containsExactly(3L, 3L);
    assertThat(List.of(strict.kept(), strict.needed())).containsExactly(0L, 4L);
  }

  @Test
  void aStatefulSetThatWasRolledBackWaitsForItsBrokenPod() {
    shop.statefulSet("db", 2);
    once("StatefulSet/db", Output::done);
    var set = shop.client().apps().statefulSets().inNamespace(shop.namespace()).withName("db");
    shop.edit(
        set,
        it -> it.getSpec().getTemplate().getMetadata().setAnnotations(Map.of(CRASHES, "always")));
    assertThat(once("StatefulSet/db", it -> it.fault().restarts() > 0).blocking()).isEmpty();

    shop.edit(set, it -> it.getSpec().getTemplate().getMetadata().setAnnotations(Map.of()));

    assertThat(once("StatefulSet/db", it -> it.release().revision() == 3).blocking())
        .extracting(InspectWorkload.Blocking::name)
        .containsExactly("db-1");
    shop.pod("db-1").delete();
    assertThat(once("StatefulSet/db", Output::done).blocking()).isEmpty();
  }

  @Test
  void anApplicationAndANodeLeadToTheirWorkloads() {
    shop.daemonSet("agent");
    assertRefused(RunbookError.TARGET_NOT_FOUND, () -> read("Application/shop"));
    assertRefused(RunbookError.TARGET_NOT_FOUND, () -> read("Node/" + shop.node(1)));
    shop.edit(
        shop.client().apps().daemonSets().inNamespace(shop.namespace()).withName("agent"),
        it ->
            it.getMetadata()
                .getAnnotations()
                .put("argocd.argoproj.io/tracking-id", "team_shop:apps/DaemonSet:shop/agent"));
    shop.endedPod("report", "pod/evicted");

    Output deployed = once("Application/shop", Output::done);
    Output evicted = read("Node/" + shop.node(1));

    assertThat(deployed.workload()).isEqualTo("DaemonSet/agent");
    assertThat(deployed.managedBy()).isEqualTo(new ManagedBy("argocd", "shop", "team"));
    assertThat(deployed.olderReady()).isZero();
    assertThat(evicted.workload()).isEqualTo("Pod/report");
    assertThat(evicted.fault().status()).isEqualTo("Evicted");
    assertThat(evicted.rolls()).isFalse();
  }
}
