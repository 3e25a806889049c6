package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.Recordings.adding;
import static dev.tasuki.diagnosis.Recordings.causes;
import static dev.tasuki.diagnosis.Recordings.editing;
import static dev.tasuki.diagnosis.Recordings.logging;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules for states that need more nodes, a metrics server or a drain, on edited recordings. */
class EditedRecordingsTest {
  private static final Snapshot HEALTHY = Recordings.of("autoscaler-without-request.healthy");

  @ParameterizedTest
  @CsvSource({"n2,true", "n3,false"})
  void aNodeIsBlamedIfAllFailingPodsAreOnItAndTheirTwinsAreReadyElsewhere(
      String second, boolean blamed) {
    Snapshot snapshot = Recordings.of("readiness-probe.broken");
    snapshot =
        editing(
            snapshot,
            "Pod/db-849",
            pod -> {
              String longAgo = "2026-01-05T09:00:00Z";
              pod.withObject("/metadata").put("creationTimestamp", longAgo);
              pod.withObject("/status/containerStatuses/0/state/running").put("startedAt", longAgo);
            });
    snapshot =
        editing(
            snapshot,
            "Pod/db-849",
            pod -> {
              pod.withObject("/metadata").put("name", "db-849c4fd5c-00000");
              pod.withObject("/spec").put("nodeName", second);
            });
    snapshot =
        editing(
            snapshot,
            "Pod/db-7f5",
            pod -> pod.withObject("/metadata/ownerReferences/0").put("name", "db-849c4fd5c"));
    assertThat(causes(snapshot)).hasSize(1);
    assertThat(causes(snapshot).contains("node-local Node/n2 manual")).isEqualTo(blamed);
  }

  @ParameterizedTest
  @CsvSource({
    "/dev/shm/scratch,shared-memory Pod/single manual",
    "/tmp/scratch,crash Pod/single manual"
  })
  void aFullSharedMemoryIsToldFromAFullDisk(String file, String cause) {
    String line = "dd: error writing '" + file + "': No space left on device";
    assertThat(causes(logging(Recordings.of("crash-without-release.broken"), "single", line)))
        .containsExactly(cause);
  }

  @Test
  void theServiceThatWasAskedAboutIsNamedIfItIsGone() {
    Snapshot snapshot =
        Recordings.about(logging(Recordings.of("service-deleted.broken"), "web", ""), "Service/db");
    assertThat(causes(snapshot)).containsExactly("service-missing Service/db manual");
    assertThat(causes(Recordings.denying(snapshot, "Service"))).isEmpty();
  }

  @Test
  void aRequestThatAnEmptyNodeCouldMeetMeansThatTheNodesAreFull() {
    Snapshot snapshot =
        editing(
            Recordings.of("request-too-large.broken"),
            "Node/n1",
            node -> node.withObject("/status/allocatable").put("cpu", "1000"));
    assertThat(causes(snapshot)).containsExactly("no-room Deployment/db roll-back");
    assertThat(causes(Recordings.denying(snapshot, "ReplicaSet")))
        .noneMatch(cause -> cause.endsWith("roll-back"));
  }

  @ParameterizedTest
  @CsvSource({
    "70,3,ScalingLimited,True,TooManyReplicas,autoscaler-at-maximum HorizontalPodAutoscaler/db set-field",
    "10,3,ScalingLimited,True,TooManyReplicas,autoscaler HorizontalPodAutoscaler/db set-field",
    "10,2,ScalingActive,True,ValidMetricFound,autoscaler HorizontalPodAutoscaler/db set-field",
    "70,0,ScalingActive,False,FailedGetResourceMetric,autoscaler HorizontalPodAutoscaler/db manual",
    "70,0,AbleToScale,False,FailedGetScale,autoscaler HorizontalPodAutoscaler/db manual",
    "10,1,ScalingActive,True,ValidMetricFound,''",
    "70,1,ScalingLimited,True,TooFewReplicas,''"
  })
  void anAutoscalerIsACauseIfItCannotScaleOrScalesForNothing(
      int percent, int desired, String type, String status, String reason, String cause) {
    Snapshot snapshot =
        editing(
            adding(
                HEALTHY,
                "HorizontalPodAutoscaler",
                "db",
                """
                "spec":{"scaleTargetRef":{"kind":"Deployment","name":"db"},"minReplicas":1,"maxReplicas":3,
                  "metrics":[{"type":"Resource","resource":{"name":"cpu","target":{"type":"Utilization","averageUtilization":%d}}}]},
                "status":{"desiredReplicas":%d,"conditions":[{"type":"%s","status":"%s","reason":"%s"}]}\
                """
                    .formatted(percent, desired, type, status, reason)),
            "HorizontalPodAutoscaler/db",
            scaler ->
                scaler.withObject("/metadata").put("creationTimestamp", HEALTHY.at().toString()));
    assertThat(String.join(", ", causes(snapshot))).isEqualTo(cause);
  }

  @ParameterizedTest
  @CsvSource({"1,true,disruption-budget PodDisruptionBudget/db manual", "1,false,''", "0,true,''"})
  void aBudgetIsACauseIfItKeepsAPodOnACordonedNode(int required, boolean cordoned, String cause) {
    Snapshot snapshot =
        adding(
            HEALTHY,
            "PodDisruptionBudget",
            "db",
            """
            "spec":{"minAvailable":%d,"selector":{"matchLabels":{"app":"db"}}},
            "status":{"currentHealthy":1,"desiredHealthy":%1$d,"disruptionsAllowed":%d,"expectedPods":1}\
            """
                .formatted(required, 1 - required));
    assertThat(Reads.next(snapshot).contains(new Read.One("Node", "", "n2")))
        .isEqualTo(required == 1);
    String node =
        """
        {"kind":"Node","metadata":{"name":"n2"},"spec":{"unschedulable":%s},"status":{"conditions":[{"type":"Ready","status":"True"}]}}\
        """
            .formatted(cordoned);
    assertThat(String.join(", ", causes(Recordings.with(snapshot, node)))).isEqualTo(cause);
  }

  @ParameterizedTest
  @CsvSource({
    "service-selector,Event",
    "service-selector,ConfigMap",
    "release-crashes,Service",
    "image-missing,EndpointSlice",
    "quota,NetworkPolicy"
  })
  void aSlowReadIsNamedAndCostsNoRuleThatDoesNotNeedIt(String fault, String kind) {
    Snapshot whole = Recordings.of(fault + ".broken");
    Snapshot slow = Recordings.without(whole, kind, Unread.Why.SLOW);
    assertThat(causes(slow)).isEqualTo(causes(whole));
    assertThat(Diagnoser.of(slow).finding().english()).contains(kind + " (too slow)");
    assertThat(Reads.next(slow)).doesNotContain(new Read.All(kind, whole.asked().namespace()));
  }
}
