package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.Recordings.causes;
import static dev.tasuki.diagnosis.Recordings.editing;
import static dev.tasuki.diagnosis.Recordings.reported;
import static dev.tasuki.diagnosis.Recordings.setting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.diagnosis.snapshot.Snapshot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node is opened to a pod, or a release taken back, only if the pod would then get a node. */
class SchedulingFixesTest {
  /** One node is full, and the other is cordoned by nobody that Tasuki knows. */
  private static Snapshot cordoned() {
    return setting(
        reported("uncordon-quarantined-node"), "Node/node-b", "/metadata/annotations", "{}");
  }

  @Test
  void aCordonIsTheCauseIfThePodWouldFitThere() {
    assertThat(causes(cordoned())).containsExactly("node-cordoned Node/node-b uncordon");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          /metadata/labels#{'node-role.kubernetes.io/control-plane':''}
          /metadata/labels#{'kubernetes.io/role':'master'}
          /metadata/deletionTimestamp#'2026-12-01T11:58:00Z'
          /metadata/managedFields#[{'manager':'kured','time':'2026-12-01T11:50:00Z','fieldsV1':{'f:spec':{'f:unschedulable':{}}}}]
          /metadata/managedFields#[{'manager':'kubectl','time':'2026-11-20T09:00:00Z','fieldsV1':{'f:spec':{'f:unschedulable':{}}}}]
          /spec/taints#[{'key':'ToBeDeletedByClusterAutoscaler','effect':'NoSchedule'}]
          /status/allocatable#{'cpu':'1'}
          /status/conditions#[{'type':'Ready','status':'Unknown'}]
          """)
  void aCordonThatIsIntendedOrWouldNotHelpIsLeftAlone(String field, String value) {
    assertThat(causes(setting(cordoned(), "Node/node-b", field, value)))
        .containsExactly("no-room Deployment/api manual");
  }

  @Test
  void aPodThatMayOnlyUseAQuarantinedNodeIsToldSoAndGetsNoFix() {
    Snapshot pinned =
        setting(
            reported("uncordon-quarantined-node"),
            "Pod/",
            "/spec/nodeSelector",
            "{'kubernetes.io/hostname':'node-b'}");
    assertThat(causes(pinned)).containsExactly("node-cordoned Node/node-b manual");
    assertThat(Diagnoser.of(pinned).finding().english())
        .contains("compromised-workload-quarantine");
  }

  @ParameterizedTest
  @CsvSource({
    "maintenance,kubectl,{},remove-taint",
    "maintenance,karpenter,{},manual",
    "karpenter.sh/unregistered,kubectl,{},manual",
    "aws-node-termination-handler/spot-itn,kubectl,{},manual",
    "CriticalAddonsOnly,kubectl,{},manual",
    "maintenance,tasuki,owned,manual"
  })
  void aTaintIsRemovedOnlyIfNoControllerOrRunReliesOnIt(
      String key, String writer, String notes, String fix) {
    Snapshot snapshot = setting(reported("fargate-no-profile"), "Node/", "/metadata/labels", "{}");
    snapshot =
        setting(
            snapshot,
            "Deployment/",
            "/status/conditions",
            """
            [{'type':'Progressing','status':'True','reason':'NewReplicaSetAvailable','lastUpdateTime':'2026-11-30T10:01:00Z'},
             {'type':'Available','status':'False','lastTransitionTime':'2026-12-01T09:50:00Z'}]
            """);
    snapshot =
        setting(
            snapshot,
            "Node/",
            "/spec/taints",
            "[{'key':'%s','effect':'NoSchedule'}]".formatted(key));
    snapshot =
        setting(
            snapshot,
            "Node/",
            "/metadata/managedFields",
            "[{'manager':'%s','time':'%s','fieldsV1':{'f:spec':{'f:%s':{}}}}]"
                .formatted(writer, "2026-12-01T09:49:00Z", "taints"));
    if (notes.equals("owned")) {
      snapshot =
          editing(
              snapshot,
              "Node/",
              node ->
                  node.withObject("/metadata/annotations")
                      .put(
                          "tasuki.dev/tainted-by",
                          "{\"maintenance=:NoSchedule\":\"node-retire:prod:1 a\"}"));
    }
    assertThat(causes(snapshot)).containsExactly("node-tainted Node/fargate-a " + fix);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          TriggeredScaleUp#pod triggered scale-up: [{eks-large 0->1 (max: 4)}]#node-coming Deployment/api manual
          NotTriggerScaleUp#pod did not trigger scale-up: 1 max node group size reached#node-pool Deployment/api manual
          FailedScheduling#Failed to schedule pod, no instance type has enough resources#request-too-large Deployment/api roll-back
          Pulled#nothing about nodes#no-room Deployment/api manual
          """)
  void whoeverMakesNodesDecidesWhetherAReleaseAsksForTooMuch(
      String reason, String message, String cause) {
    assertThat(
            causes(
                editing(
                    reported("karpenter-larger-node-coming"),
                    "Event/",
                    event -> event.put("reason", reason).put("message", message))))
        .containsExactly(cause);
  }

  @Test
  void aNodeThatWasPromisedLongAgoIsOverdue() {
    assertThat(
            causes(
                setting(
                    reported("karpenter-disrupted-taint"),
                    "Pod/",
                    "/metadata/creationTimestamp",
                    "'2026-12-01T09:30:00Z'")))
        .containsExactly("node-pool Deployment/api manual");
  }

  @Test
  void aPodThatFargateIsStartingGetsTime() {
    Snapshot snapshot =
        editing(
            reported("fargate-no-profile"),
            "Pod/",
            pod -> {
              pod.withObject("/spec").put("schedulerName", "fargate-scheduler");
              pod.withObject("/metadata").put("creationTimestamp", "2026-12-01T09:59:00Z");
              pod.withObject("/status").remove("conditions");
            });
    assertThat(causes(snapshot)).containsExactly("node-coming Deployment/api manual");
  }

  @Test
  void whatAWholePodRequestsIsComparedWithTheNodes() {
    Snapshot snapshot = setting(cordoned(), "Pod/", "/spec/resources", "{'requests':{'cpu':'8'}}");
    assertThat(causes(snapshot)).containsExactly("request-too-large Deployment/api manual");
    assertThat(Diagnoser.of(snapshot).finding().english()).contains("cpu 8");
  }
}
