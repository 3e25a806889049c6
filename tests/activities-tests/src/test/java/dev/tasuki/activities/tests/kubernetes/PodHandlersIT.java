package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.LostWorker.assertLost;
import static dev.tasuki.activities.tests.kubernetes.Refusals.assertStale;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.catalogue.kubernetes.ForceDeletePod;
import dev.tasuki.catalogue.kubernetes.PrunePods;
import dev.tasuki.catalogue.kubernetes.workload.CopyJob;
import dev.tasuki.catalogue.kubernetes.workload.SetResources;
import dev.tasuki.catalogue.kubernetes.workload.StartCronJob;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.sandbox.recorded.RecordedStatus;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What is done to single pods, each with no right that its contract does not name. */
class PodHandlersIT {
  private static final String KIND = "Deployment";

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  private final ClusterHandlers onCluster = shop.onCluster();

  // Pods that have ended.

  private PrunePods.Input prune(boolean succeeded) {
    return new PrunePods.Input(shop.namespace(), "", Duration.ZERO, succeeded);
  }

  private void job() {
    shop.create(
        """
        apiVersion: batch/v1
        kind: Job
        metadata: { name: nightly }
        spec: { template: { spec: { restartPolicy: Never, containers: [ { name: main, image: nothing } ] } } }
        """);
  }

  private static String phase(Pod pod) {
    return String.valueOf(pod.getStatus().getPhase());
  }

  @Test
  void podsThatHaveEndedAreDeletedOnceAndNoOthers() {
    shop.endedPod("evicted-1", "pod/evicted");
    shop.endedPod("evicted-2", "pod/evicted");
    shop.endedPod("done", "pod/completed");
    shop.barePod("runs", 1, "", "");
    job();
    shop.await(
        () -> shop.pods().stream().filter(pod -> phase(pod).equals("Succeeded")).count() == 2);
    HandlersOnCluster handlers = onCluster.handlersOf(PrunePods.CONTRACT);
    Look look = handlers.look(PrunePods.CONTRACT, prune(false));
    assertThat(look.facts()).containsEntry(PrunePods.PODS, List.of("evicted-1", "evicted-2"));
    assertThat(look.effects()).anyMatch(line -> line.contains("evicted-1: Failed, Evicted"));
    RealAttempt first = RealAttempt.approved(look.facts()).lostAfter(1);

    assertLost(() -> handlers.act(PrunePods.CONTRACT, prune(false), first));
    onCluster.assertAccepted(1, "delete", "pods");
    Outcome<PrunePods.Output> outcome =
        handlers.act(PrunePods.CONTRACT, prune(false), first.again());

    assertThat(outcome.output().deleted()).containsExactly("evicted-1", "evicted-2");
    assertThat(outcome.output().count()).isEqualTo(2);
    onCluster.assertAccepted(2, "delete", "pods");
    assertThat(handlers.act(PrunePods.CONTRACT, prune(false)).changed()).isFalse();
    assertThat(handlers.output(PrunePods.CONTRACT, prune(true)).deleted())
        .as("a Job counts its own")
        .containsExactly("done");
    assertThat(shop.pods())
        .extracting(PodHandlersIT::phase)
        .containsExactlyInAnyOrder("Running", "Succeeded");
  }

  @Test
  void onePodMoreVoidsTheApprovalAndOneThatIsTooYoungStays() {
    shop.endedPod("evicted-1", "pod/evicted");
    HandlersOnCluster handlers = onCluster.handlersOf(PrunePods.CONTRACT);
    Look look = handlers.look(PrunePods.CONTRACT, prune(false));
    shop.endedPod("evicted-2", "pod/evicted");

    assertStale(
        () -> handlers.act(PrunePods.CONTRACT, prune(false), RealAttempt.approved(look.facts())));
    PrunePods.Input old = new PrunePods.Input(shop.namespace(), "", Duration.ofHours(1), false);
    assertThat(handlers.act(PrunePods.CONTRACT, old).changed()).isFalse();
    assertThat(onCluster.accepted("delete", "pods")).isZero();
  }

  // A Job from a CronJob.

  @Test
  void aCronJobIsStartedOnceAndOnlyWithTheTemplateThatWasApproved() {
    shop.create(
        """
        apiVersion: batch/v1
        kind: CronJob
        metadata: { name: bill }
        spec:
          schedule: "@yearly"
          suspend: true
          jobTemplate:
            spec:
              ttlSecondsAfterFinished: 0
              template:
                spec:
                  restartPolicy: Never
                  containers: [ { name: main, image: nothing, env: [ { name: KEY, value: hunter2 } ] } ]
        """);
    var batch = shop.client().batch().v1();
    StartCronJob.Input input = new StartCronJob.Input(shop.namespace(), "bill", "bill-again");
    HandlersOnCluster handlers = onCluster.handlersOf(StartCronJob.CONTRACT);
    Look before = handlers.look(StartCronJob.CONTRACT, input);
    shop.edit(
        batch.cronjobs().inNamespace(shop.namespace()).withName("bill"),
        cronJob -> cronJob.getSpec().getJobTemplate().getSpec().setBackoffLimit(1));
    assertStale(
        () -> handlers.act(StartCronJob.CONTRACT, input, RealAttempt.approved(before.facts())));

    Look look = handlers.look(StartCronJob.CONTRACT, input);
    RealAttempt first = RealAttempt.approved(look.facts());
    assertThat(handlers.act(StartCronJob.CONTRACT, input, first).changed()).isTrue();

    assertThat(handlers.act(StartCronJob.CONTRACT, input, first.again()).changed()).isTrue();
    RealAttempt other = RealAttempt.ungated().step("other");
    assertThat(handlers.act(StartCronJob.CONTRACT, input, other).changed()).isFalse();
    onCluster.assertAccepted(1, "create", "jobs");
    assertThat(look.toString()).doesNotContain("hunter2");
    var job = batch.jobs().inNamespace(shop.namespace()).withName("bill-again").get().getSpec();
    assertThat(job.getTtlSecondsAfterFinished()).isEqualTo(604_800);
    assertThat(
            job.getTemplate().getSpec().getContainers().getFirst().getEnv().getFirst().getValue())
        .isEqualTo("hunter2");
  }

  @Test
  void aCronJobThatForbidsOverlapsIsNotStartedBesideItsRunningJob() {
    job();
    shop.create(
        """
        apiVersion: batch/v1
        kind: CronJob
        metadata: { name: bill }
        spec:
          schedule: "@yearly"
          concurrencyPolicy: Forbid
          jobTemplate:
            spec: { template: { spec: { restartPolicy: Never, containers: [ { name: main, image: nothing } ] } } }
        """);
    var batch = shop.client().batch().v1();
    var running = batch.jobs().inNamespace(shop.namespace()).withName("nightly");
    var active =
        new ObjectReferenceBuilder()
            .withNamespace(shop.namespace())
            .withName("nightly")
            .withUid(running.get().getMetadata().getUid())
            .build();
    batch
        .cronjobs()
        .inNamespace(shop.namespace())
        .withName("bill")
        .editStatus(it -> it.edit().withNewStatus().withActive(active).endStatus().build());
    StartCronJob.Input input = new StartCronJob.Input(shop.namespace(), "bill", "bill-again");
    HandlersOnCluster handlers = onCluster.handlersOf(StartCronJob.CONTRACT);
    RealAttempt attempt = RealAttempt.approved(handlers.look(StartCronJob.CONTRACT, input).facts());

    assertThatThrownBy(() -> handlers.act(StartCronJob.CONTRACT, input, attempt))
        .hasMessageContaining("nightly is still running");
    onCluster.assertAccepted(0, "create", "jobs");

    running.delete();
    shop.await(() -> running.get() == null);
    assertThat(handlers.act(StartCronJob.CONTRACT, input, attempt.again()).changed()).isTrue();
  }

  @Test
  void aFailedJobIsCopiedOnceAsApprovedEvenIfItExpiresMeanwhile() {
    shop.create(
        """
        apiVersion: batch/v1
        kind: Job
        metadata: { name: migrate }
        spec:
          suspend: true
          activeDeadlineSeconds: 1
          template:
            metadata: { labels: { app.kubernetes.io/instance: shop } }
            spec:
              restartPolicy: Never
              nodeSelector: { pool: none }
              containers: [ { name: main, image: nothing, env: [ { name: KEY, value: hunter2 } ] } ]
        """);
    var jobs = shop.client().batch().v1().jobs().inNamespace(shop.namespace());
    var source = jobs.withName("migrate");
    CopyJob.Input input = new CopyJob.Input(shop.namespace(), "migrate", "again");
    HandlersOnCluster handlers = onCluster.handlersOf(CopyJob.CONTRACT);
    assertThatThrownBy(() -> handlers.look(CopyJob.CONTRACT, input))
        .hasMessageContaining("has not failed");
    shop.edit(source, job -> job.getSpec().setSuspend(false));
    shop.await(() ->
        source.get().getStatus().getConditions().stream()
            .anyMatch(it -> it.getType().equals("Failed")));
    Look before = handlers.look(CopyJob.CONTRACT, input);
    shop.edit(source, job -> job.getSpec().setActiveDeadlineSeconds(600L));
    assertStale(() -> handlers.act(CopyJob.CONTRACT, input, RealAttempt.approved(before.facts())));

    Look look = handlers.look(CopyJob.CONTRACT, input);
    RealAttempt first = RealAttempt.approved(look.facts());
    assertThat(handlers.act(CopyJob.CONTRACT, input, first).changed()).isTrue();
    source.delete();
    shop.await(() -> source.get() == null);

    assertThat(handlers.act(CopyJob.CONTRACT, input, first.again()).changed()).isTrue();
    onCluster.assertAccepted(1, "create", "jobs");
    assertThat(look.toString()).doesNotContain("hunter2");
    var copy = jobs.withName("again").get();
    assertThat(copy.getMetadata().getLabels()).containsOnlyKeys("tasuki.dev/copy-of");
    assertThat(copy.getSpec().getTemplate().getMetadata().getLabels())
        .containsEntry("app.kubernetes.io/instance", "shop")
        .containsEntry("job-name", "again");
    assertThat(copy.getSpec().getTemplate().getSpec().toString()).contains("hunter2");
  }

  // A pod whose node is gone.

  private ForceDeletePod.Input forget(String uid) {
    return new ForceDeletePod.Input(shop.namespace(), "db", uid);
  }

  private String held() {
    shop.barePod("db", 1, ", finalizers: [ example.com/backup ]", "");
    shop.await(() -> Shop.runs(shop.pod("db").get()));
    return shop.pod("db").get().getMetadata().getUid();
  }

  private void nodeIsUnhealthy() {
    shop.edit(
        shop.client().nodes().withName(shop.node(1)),
        node -> node.getMetadata().getAnnotations().put("tasuki.dev/unhealthy", "yes"));
    shop.give(shop.client().nodes().withName(shop.node(1)), RecordedStatus.named("node/lost"));
  }

  @Test
  void aPodIsForgottenOnlyWhereItsNodeIsNotReadyAndOnlyByItsUid() {
    String uid = held();
    HandlersOnCluster handlers = onCluster.handlersOf(ForceDeletePod.CONTRACT);
    assertThatThrownBy(() -> handlers.look(ForceDeletePod.CONTRACT, forget(uid)))
        .hasMessageContaining("says that it is ready");
    assertThatThrownBy(() -> handlers.act(ForceDeletePod.CONTRACT, forget(uid)))
        .hasMessageContaining("says that it is ready");
    nodeIsUnhealthy();
    assertThat(handlers.act(ForceDeletePod.CONTRACT, forget("another")).changed()).isFalse();
    assertThat(shop.pod("db").get().getMetadata().getDeletionTimestamp()).isNull();
    Look look = handlers.look(ForceDeletePod.CONTRACT, forget(uid));
    assertThat(look.effects()).anyMatch(line -> line.contains("example.com/backup"));
    RealAttempt attempt = RealAttempt.approved(look.facts());

    ForceDeletePod.Output output = handlers.output(ForceDeletePod.CONTRACT, forget(uid), attempt);

    assertThat(output.changed()).isTrue();
    assertThat(output.nodeName()).isEqualTo(shop.node(1));
    assertThat(output.finalizers()).containsExactly("example.com/backup");
    Pod left = shop.pod("db").get();
    assertThat(left.getMetadata().getFinalizers()).as("never stripped").isNotEmpty();
    shop.edit(shop.pod("db"), read -> read.getMetadata().setFinalizers(List.of()));
    shop.await(() -> shop.pod("db").get() == null);
    ForceDeletePod.Output again =
        handlers.output(ForceDeletePod.CONTRACT, forget(uid), attempt.again());
    assertThat(again.changed()).as("a lost attempt did it").isTrue();
    assertThat(again.nodeName()).isEqualTo(shop.node(1));
  }

  @Test
  void anotherNodeOfThatNameVoidsTheApproval() {
    String uid = held();
    nodeIsUnhealthy();
    HandlersOnCluster handlers = onCluster.handlersOf(ForceDeletePod.CONTRACT);
    SortedMap<String, Object> facts =
        new TreeMap<>(handlers.look(ForceDeletePod.CONTRACT, forget(uid)).facts());
    facts.put("nodeUid", "another");
    assertStale(
        () -> handlers.act(ForceDeletePod.CONTRACT, forget(uid), RealAttempt.approved(facts)));
    assertThat(shop.pod("db").get().getMetadata().getDeletionTimestamp()).isNull();
  }

  // Requests and limits.

  private SetResources.Input memory(String request, String limit, boolean inPlace) {
    return new SetResources.Input(
        KIND, shop.namespace(), "api", "main", request, limit, "", "", inPlace);
  }

  private static RealAttempt constant(RealAttempt attempt) {
    return attempt.input(Map.of("kind", KIND));
  }

  private HandlersOnCluster settingResources() {
    return onCluster.handlersOf(SetResources.CONTRACT, Map.of("kind", KIND));
  }

  private static Quantity limit(Container container) {
    return Objects.requireNonNullElse(
        container.getResources().getLimits().get("memory"), new Quantity("0"));
  }

  private Container ofTemplate() {
    return shop.deployed("api").get().getSpec().getTemplate().getSpec().getContainers().getFirst();
  }

  @Test
  void resourcesAreSetOnceKnowWhatWasBeforeAndCanBeGivenBack() {
    shop.deployment("api", 1);
    HandlersOnCluster handlers = settingResources();
    SetResources.Input raise = memory("256Mi", "512Mi", false);
    Look look = handlers.look(SetResources.CONTRACT, raise, constant(RealAttempt.ungated()));
    assertThat(look.effects().getFirst()).contains("limits.memory 512Mi");
    assertThat(ofTemplate().getResources().getLimits()).isNullOrEmpty();
    RealAttempt first = constant(RealAttempt.approved(look.facts()));

    SetResources.Output output = handlers.output(SetResources.CONTRACT, raise, first);
    SetResources.Output again = handlers.output(SetResources.CONTRACT, raise, first.again());

    assertThat(limit(ofTemplate())).isEqualTo(new Quantity("0.5Gi"));
    assertThat(output.memoryLimitBefore()).isEqualTo("none");
    assertThat(again.memoryLimitBefore()).as("after a lost attempt").isEqualTo("none");
    assertThat(again.changed()).isTrue();
    assertThat(again.resourceVersion()).isNotEqualTo(output.resourceVersionBefore());
    onCluster.assertAccepted(1, "patch", "deployments");
    SetResources.Input back =
        memory(output.memoryRequestBefore(), output.memoryLimitBefore(), false);
    assertThat(handlers.act(SetResources.CONTRACT, back, constant(RealAttempt.ungated())).changed())
        .isTrue();
    assertThat(ofTemplate().getResources().getLimits()).isNullOrEmpty();
    assertThatThrownBy(() ->
            handlers.act(
                SetResources.CONTRACT, memory("", "", false), constant(RealAttempt.ungated())))
        .hasMessageContaining("is to set nothing");
  }

  private HandlersOnCluster twoPodsWithLimits() {
    shop.deployment("api", 2);
    HandlersOnCluster handlers = settingResources();
    handlers.act(
        SetResources.CONTRACT, memory("256Mi", "512Mi", false), constant(RealAttempt.ungated()));
    shop.await(() ->
        shop.pods().size() == 2
            && shop.pods().stream()
                .allMatch(pod ->
                    Shop.runs(pod)
                        && !pod.getSpec()
                            .getContainers()
                            .getFirst()
                            .getResources()
                            .getLimits()
                            .isEmpty()));
    return handlers;
  }

  @Test
  void inPlaceThePodsAreChangedAndTheTemplateIsNot() {
    HandlersOnCluster handlers = twoPodsWithLimits();
    SetResources.Input raise = memory("", "1Gi", true);
    Look look = handlers.look(SetResources.CONTRACT, raise, constant(RealAttempt.ungated()));
    RealAttempt first = constant(RealAttempt.approved(look.facts())).lostAfter(1);

    assertLost(() -> handlers.act(SetResources.CONTRACT, raise, first));
    SetResources.Output output = handlers.output(SetResources.CONTRACT, raise, first.again());

    assertThat(output.changed()).isTrue();
    assertThat(output.memoryLimitBefore()).isEqualTo("512Mi");
    onCluster.assertAccepted(2, "patch", "pods/resize");
    assertThat(shop.pods())
        .allMatch(
            pod -> limit(pod.getSpec().getContainers().getFirst()).equals(new Quantity("1Gi")));
    assertThat(limit(ofTemplate())).isEqualTo(new Quantity("512Mi"));
  }

  @Test
  void whatThePodsHadBeforeIsKnownAfterAConflictHalfWay() {
    HandlersOnCluster handlers = twoPodsWithLimits();
    String second =
        shop.pods().stream().map(pod -> pod.getMetadata().getName()).sorted().toList().getLast();
    RealAttempt attempt =
        constant(RealAttempt.ungated())
            .beforeChange(() ->
                shop.edit(
                    shop.pod(second), pod -> pod.getMetadata().getLabels().put("by", "other")));

    SetResources.Output output =
        handlers.output(SetResources.CONTRACT, memory("", "1Gi", true), attempt);

    assertThat(attempt.auditIds()).as("one was sent again").hasSizeGreaterThan(2);
    assertThat(output.memoryLimitBefore()).isEqualTo("512Mi");
    onCluster.assertAccepted(2, "patch", "pods/resize");
  }

  @Test
  void resourcesThatSomebodyElseHasChangedVoidTheApproval() {
    shop.deployment("api", 1);
    HandlersOnCluster handlers = settingResources();
    Look look =
        handlers.look(
            SetResources.CONTRACT, memory("", "512Mi", false), constant(RealAttempt.ungated()));
    handlers.act(
        SetResources.CONTRACT, memory("", "768Mi", false), constant(RealAttempt.ungated()));

    assertStale(() ->
        handlers.act(
            SetResources.CONTRACT,
            memory("", "512Mi", false),
            constant(RealAttempt.approved(look.facts()))));
    assertThat(limit(ofTemplate())).isEqualTo(new Quantity("768Mi"));
  }
}
