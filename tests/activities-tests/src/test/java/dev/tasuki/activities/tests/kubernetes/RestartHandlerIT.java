package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static dev.tasuki.activities.tests.kubernetes.Refusals.assertStale;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.catalogue.kubernetes.workload.Restart;
import dev.tasuki.catalogue.kubernetes.workload.Restart.Input;
import dev.tasuki.catalogue.kubernetes.workload.Restart.Output;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.sandbox.recorded.RecordedStatus;
import dev.tasuki.values.error.RunbookError;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code kubernetes.restart} and the trial of a rollback, with their own rights. */
class RestartHandlerIT {
  private static final Duration BRIEF = Duration.ofSeconds(1);

  @RegisterExtension private final Shop shop = Shop.withNodes(1);

  private HandlersOnCluster handlers(String kind) {
    return shop.onCluster()
        .hirePair(HandlersOnCluster.permissions(Restart.CONTRACT, Map.of("kind", kind)));
  }

  private Input input(String kind, boolean all, Duration trial) {
    return new Input(kind, shop.namespace(), "api", all, trial, Duration.ofMinutes(1), false);
  }

  private static RealAttempt of(String kind, RealAttempt attempt) {
    return attempt.input(Map.of("kind", kind));
  }

  private List<String> live() {
    return shop.pods().stream().filter(Shop::runs).map(pod -> pod.getMetadata().getName()).toList();
  }

  private List<String> deployed(int replicas) {
    shop.deployment("api", replicas);
    return rolledOut(replicas);
  }

  /** The controller scales by the status of its ReplicaSets, which lags behind their pods. */
  private List<String> rolledOut(int replicas) {
    shop.await(() -> {
      Deployment read = shop.deployed("api").get();
      DeploymentStatus status = read.getStatus();
      return status != null
          && read.getMetadata().getGeneration().equals(status.getObservedGeneration())
          && Stream.of(
                  status.getReplicas(), status.getUpdatedReplicas(), status.getAvailableReplicas())
              .allMatch(count -> Objects.equals(count, replicas));
    });
    shop.awaitRunning(replicas);
    return live();
  }

  private void crash(String pod) {
    shop.give(shop.pod(pod), RecordedStatus.named("pod/crash-loop-exited").restarts(1));
  }

  /** Each pod but these crashes once the handler has seen it Ready. */
  private RealAttempt whereFreshPodsCrash(List<String> old) {
    return RealAttempt.ungated()
        .onLine(line -> {
          if (line.matches("[1-9].* fresh pods are Ready.*")) {
            live().stream().filter(pod -> !old.contains(pod)).forEach(this::crash);
          }
        });
  }

  @Test
  void aFreshPodThatCrashesLeavesTheDeploymentAsItWasWithAllItsPods() {
    List<String> old = deployed(4);
    DeploymentSpec before = shop.deployed("api").get().getSpec();
    RealAttempt attempt = of("Deployment", whereFreshPodsCrash(old));
    Input input = input("Deployment", true, Duration.ofMinutes(1));
    HandlersOnCluster handlers = handlers("Deployment");

    assertRefused(
        RunbookError.ROLLOUT_STOPPED,
        () -> handlers.act(Restart.CONTRACT, input, attempt),
        "exits with 1",
        "old pods that still serve: 4");
    assertRefused(
        RunbookError.ROLLOUT_STOPPED, () -> handlers.act(Restart.CONTRACT, input, attempt.again()));

    shop.await(() -> live().equals(old));
    assertThat(shop.deployed("api").get().getSpec()).isEqualTo(before);
    shop.onCluster().assertAccepted(2, "patch", "deployments");
  }

  @Test
  void aFailingPodGoesFirstAndNoServingOneFollowsIfItsSuccessorFails() {
    List<String> old = deployed(3);
    crash(old.getFirst());
    HandlersOnCluster handlers = handlers("Deployment");

    assertThat(handlers.look(Restart.CONTRACT, input("Deployment", false, BRIEF)).effects())
        .contains("serving pods at stake: 0 of 2; it does not touch them");
    assertRefused(
        RunbookError.ROLLOUT_STOPPED,
        () ->
            handlers.act(
                Restart.CONTRACT,
                input("Deployment", true, BRIEF),
                of("Deployment", whereFreshPodsCrash(old))),
        "deleted: " + old.getFirst());

    assertThat(live()).containsAll(old.subList(1, 3)).doesNotContain(old.getFirst());
    shop.onCluster().assertAccepted(0, "patch", "deployments");
  }

  @Test
  void aRolloutThatWaitedForTheFailingPodIsFinishedAndNoOtherBegins() {
    List<String> old = deployed(2);
    shop.deployed("api")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            """
            {"spec": {"minReadySeconds": 5, "template": {"metadata": {"annotations": {"try": "2"}}}}}
            """);
    shop.awaitRunning(3);
    String failing = live().stream().filter(pod -> !old.contains(pod)).findFirst().orElseThrow();
    crash(failing);

    Output output =
        handlers("Deployment")
            .output(
                Restart.CONTRACT,
                input("Deployment", true, BRIEF),
                of("Deployment", RealAttempt.ungated()));

    assertThat(output).isEqualTo(new Output(true, List.of(failing), false, 2));
    assertThat(live()).hasSize(2).doesNotContainAnyElementsOf(old);
    shop.onCluster().assertAccepted(0, "patch", "deployments");
  }

  @Test
  void aTrialThatLostItsWorkerIsFinishedAndItsSettingsAreRestored() {
    List<String> old = deployed(1);
    DeploymentSpec before = shop.deployed("api").get().getSpec();
    HandlersOnCluster handlers = handlers("Deployment");
    Input input = input("Deployment", true, BRIEF);
    RealAttempt lost = of("Deployment", RealAttempt.ungated().lostAfter(1));
    assertRefused(RunbookError.FENCED, () -> handlers.act(Restart.CONTRACT, input, lost));

    Output output = handlers.output(Restart.CONTRACT, input, lost.again());

    assertThat(output).isEqualTo(new Output(true, List.of(), true, 1));
    assertThat(live()).hasSize(1).doesNotContainAnyElementsOf(old);
    assertThat(shop.deployed("api").get().getSpec())
        .usingRecursiveComparison()
        .ignoringFields("template")
        .isEqualTo(before);
  }

  @Test
  void eachPodOfAStatefulSetIsDeletedOnceAlthoughTheWorkerIsLost() {
    shop.statefulSet("api", 2);
    shop.awaitRunning(2);
    HandlersOnCluster handlers = handlers("StatefulSet");
    Input input = input("StatefulSet", true, BRIEF);
    RealAttempt lost = of("StatefulSet", RealAttempt.ungated().lostAfter(1));
    assertRefused(RunbookError.FENCED, () -> handlers.act(Restart.CONTRACT, input, lost));

    Output output = handlers.output(Restart.CONTRACT, input, lost.again());

    assertThat(output).isEqualTo(new Output(true, List.of("api-1", "api-0"), false, 2));
    shop.onCluster().assertAccepted(2, "delete", "pods");
  }

  @Test
  void theOnlyServingPodIsNotDeletedUnlessDowntimeIsAccepted() {
    shop.statefulSet("api", 1);
    shop.awaitRunning(1);

    assertRefused(
        RunbookError.TARGET_INVALID,
        () -> handlers("StatefulSet").look(Restart.CONTRACT, input("StatefulSet", true, BRIEF)),
        "downtime=true");
  }

  @Test
  void anApprovalIsAskedAgainOnceWhenPodsBeginToServeAndNotForTheirNumber() {
    List<String> old = deployed(1);
    crash(old.getFirst());
    HandlersOnCluster handlers = handlers("Deployment");
    Input input = input("Deployment", true, BRIEF);
    var noneServed = handlers.look(Restart.CONTRACT, input).facts();
    shop.deployed("api").scale(2);
    shop.await(() -> shop.pods().stream().anyMatch(PodFields::ready));

    assertStale(
        () ->
            handlers.act(
                Restart.CONTRACT, input, of("Deployment", RealAttempt.approved(noneServed))),
        "atStake");

    var oneServed = handlers.look(Restart.CONTRACT, input).facts();
    shop.deployed("api").scale(3);
    shop.await(() -> shop.pods().stream().filter(PodFields::ready).count() == 2);
    assertThat(handlers.look(Restart.CONTRACT, input).facts()).isEqualTo(oneServed);
  }

  @Test
  void aRollbackWhoseFreshPodCrashesIsHeldBackAndItsUndoRestoresEverything() {
    var _ = deployed(4);
    shop.edit(
        shop.deployed("api"),
        it -> it.getSpec().getTemplate().getSpec().getContainers().getFirst().setImage("newer"));
    List<String> old = rolledOut(4);
    DeploymentSpec before = shop.deployed("api").get().getSpec();
    Map<String, String> undo = Map.of("kind", "Deployment", "op", "undo");
    HandlersOnCluster handlers = shop.onCluster().handlersOf(Rollout.CONTRACT, undo);
    var back =
        new Rollout.Input("undo", "Deployment", shop.namespace(), "api", 1, Duration.ofMinutes(1));

    assertThat(handlers.look(Rollout.CONTRACT, back).effects())
        .contains("serving pods at stake: 4");
    assertRefused(
        RunbookError.ROLLOUT_STOPPED,
        () ->
            handlers.act(Rollout.CONTRACT, back, whereFreshPodsCrash(old).input(Map.copyOf(undo))),
        "old pods that still serve: 4");
    handlers.act(
        Rollout.CONTRACT,
        new Rollout.Input("undo", "Deployment", shop.namespace(), "api", 2),
        RealAttempt.ungated().input(Map.copyOf(undo)).step("undo"));

    shop.await(() -> live().equals(old));
    assertThat(shop.deployed("api").get().getSpec()).isEqualTo(before);
  }
}
