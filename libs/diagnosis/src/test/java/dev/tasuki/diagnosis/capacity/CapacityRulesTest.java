package dev.tasuki.diagnosis.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Action;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Kind;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity.Remedy;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reasons and messages are those of the sources of Karpenter 1.x and the Cluster Autoscaler. */
final class CapacityRulesTest {
  private static final String GROUP = "eks-workers-2ec6a1b4-7f2e-11ee-8c90-0242ac120002";
  private final ClusterBuilder cluster = new ClusterBuilder().nodes("n1", "n2");

  private DiagnoseCapacity.Output judge(String... unread) {
    return new CapacityRules(cluster.build(unread), new DiagnoseCapacity.Input("", 50)).judge();
  }

  private void pool(String name, String limits, String used) {
    cluster.add(
        "NodePool",
        name,
        "",
        "'spec':{'limits':{%s}},'status':{'resources':{%s}}".formatted(limits, used));
  }

  private void waitingPod() {
    cluster.add(
        "Pod",
        "job",
        "'namespace':'shop'",
        "'status':{'conditions':[{'type':'PodScheduled','status':'False','reason':'Unschedulable','message':'0/2 nodes are available'}]}");
  }

  @Test
  void theFullestLimitOfAPoolIsRaisedAndAPoolThatIsSwitchedOffIsNot() {
    pool("off", "'cpu':'0'", "'cpu':'8'");
    pool("general", "'cpu':1000,'memory':'1000Gi'", "'cpu':'800','memory':'1027604480Ki'");
    assertThat(judge().fix())
        .isEqualTo(
            new Remedy(Action.RAISE_POOL_LIMIT, "", "general", "memory", "1000Gi", "1500Gi"));
    assertThat(judge().finding().english())
        .contains("general uses 980Gi of its memory limit of 1000Gi");
  }

  @ParameterizedTest
  @CsvSource({"(NodePool=general),RAISE_POOL_LIMIT", "(NodePool=general-arm),DIAGNOSE_POD"})
  void aPoolFarBelowItsLimitIsBlamedIfKarpenterSaysSo(String named, Action action) {
    pool("general", "'cpu':'16'", "'cpu':'8'");
    waitingPod();
    cluster.warning(
        "job",
        "FailedScheduling",
        "Failed to schedule pod, all available instance types exceed limits for nodepool " + named);
    assertThat(judge().fix().action()).isEqualTo(action);
  }

  @Test
  void noLimitIsRaisedWhileLaunchesFail() {
    pool("general", "'cpu':'100'", "'cpu':'96'");
    cluster.warning(
        "general-x7k2p",
        "InsufficientCapacityError",
        "NodeClaim general-x7k2p event: creating instance, insufficient capacity");
    assertThat(judge().causes()).containsExactly(Kind.LAUNCH_FAILS, Kind.POOL_LIMIT);
    assertThat(judge().fix()).isEqualTo(Remedy.MANUAL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "08:59:50 | {'type':'Launched','status':'Unknown','reason':'AwaitingReconciliation'} | []",
        "08:59:50 | {'type':'Launched','status':'Unknown','reason':'LaunchFailed'} | [LAUNCH_FAILS]",
        "08:58:00 | {'type':'Launched','status':'True'},{'type':'Registered','status':'Unknown','reason':'NodeNotFound'} | []",
        "08:48:00 | {'type':'Launched','status':'True'},{'type':'Registered','status':'Unknown','reason':'NodeNotFound'} | [NODES_DO_NOT_JOIN]"
      })
  void aClaimIsBlamedOnlyOnceItIsLateOrHasFailed(String created, String conditions, String causes) {
    cluster.add(
        "NodeClaim",
        "general-x7k2p",
        "'creationTimestamp':'2026-11-22T%sZ'".formatted(created),
        "'status':{'conditions':[%s]}".formatted(conditions));
    assertThat(judge().causes()).hasToString(causes);
  }

  @Test
  void aClaimThatDoesNotTerminateIsToldWithTheEventOfItsNode() {
    cluster.add(
        "NodeClaim",
        "general-x7k2p",
        "'deletionTimestamp':'2026-11-22T08:00:00Z'",
        "'status':{'nodeName':'n2'}");
    cluster.warning(
        "n2", "FailedDraining", "Failed to drain node, 1 pods are waiting to be evicted");
    assertThat(judge().finding().english())
        .contains("1 pods are waiting to be evicted", "do-not-disrupt");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodeGroups:\\n- name: %s\\n  health:\\n    status: Healthy\\n    cloudProviderTarget: 6\\n    minSize: 2\\n    maxSize: 6\\n",
        "NodeGroups:\\n  Name:        %s\\n  Health:      Healthy (ready=6 registered=6 cloudProviderTarget=6 (minSize=2, maxSize=6))\\n"
      })
  void aGroupAtItsMaximumIsReadFromBothFormsOfTheStatus(String status) {
    cluster.add(
        "ConfigMap",
        "cluster-autoscaler-status",
        "",
        "'data':{'status':'%s'}".formatted(status.formatted(GROUP)));
    assertThat(judge().fix())
        .isEqualTo(new Remedy(Action.RAISE_GROUP_MAXIMUM, "", "workers", "", "6", "9"));
  }

  @Test
  void aGroupThatBacksOffIsToldWithItsError() {
    String status =
        "nodeGroups:\\n- name: own\\n  scaleUp:\\n    status: Backoff\\n    backoffInfo:\\n      errorMessage: no\\n        capacity\\n    lastProbeTime: x";
    cluster.add(
        "ConfigMap", "cluster-autoscaler-status", "", "'data':{'status':'%s'}".formatted(status));
    assertThat(judge().finding().english())
        .contains("(no capacity)", "asg-scale-recover with group=own");
  }

  @Test
  void overcommitAddsANodeOnlyWhereNoAutoscalerWouldRemoveIt() {
    cluster.pod("api", "'cpu':'5500m'");
    assertThat(judge().fix()).isEqualTo(new Remedy(Action.ADD_NODES, "", "workers", "", "2", "3"));
    assertThat(judge().finding().english()).contains("short of 1.5 cpu", "shop 5.5");
    assertThat(judge("NodePool").fix()).isEqualTo(Remedy.MANUAL);
    cluster.pod("karpenter", "");
    assertThat(judge().causes()).containsExactly(Kind.OVERCOMMIT);
    assertThat(judge().fix()).isEqualTo(Remedy.MANUAL);
  }

  @Test
  void anAutoscalerWithoutAReadyPodComesFirst() {
    waitingPod();
    cluster.add(
        "Pod",
        "karpenter-1",
        "'namespace':'kube-system','labels':{'app.kubernetes.io/name':'karpenter'}",
        "'status':{}");
    assertThat(judge().fix())
        .isEqualTo(new Remedy(Action.DIAGNOSE_POD, "kube-system", "karpenter-1", "", "", ""));
  }

  @Test
  void quotasThatPromiseTooMuchNameTheLargest() {
    cluster.add(
        "ResourceQuota", "compute", "'namespace':'shop'", "'spec':{'hard':{'requests.cpu':'20'}}");
    assertThat(judge().causes()).containsExactly(Kind.QUOTA_OVERCOMMIT);
    assertThat(judge().finding().english()).contains("shop/compute with 20");
  }

  @Test
  void aKindThatWasNotReadIsNamedFirst() {
    assertThat(judge("NodeClaim").complete()).isFalse();
    assertThat(judge("NodeClaim").finding().english())
        .startsWith("These kinds could not be read")
        .contains("NodeClaim");
  }

  @Test
  void theFindingIsAlsoGivenInParts() {
    pool("general", "'cpu':'100'", "'cpu':'96'");
    waitingPod();

    FindingDetails details = judge("ConfigMap").details();

    FindingDetails.Cause first = details.causes().getFirst();
    assertThat(details.harm().english()).isEqualTo("Pods that wait for a node: 1.");
    assertThat(List.of(first.object(), first.summary().english(), first.before(), first.after()))
        .containsExactly(
            "NodePool/general",
            "The NodePool general uses 96 of its cpu limit of 100.",
            "100",
            "150");
    assertThat(details.causes().get(1).namespace()).isEqualTo("shop");
    assertThat(details.unchecked())
        .singleElement()
        .satisfies(line -> assertThat(line.english()).contains("ConfigMap"));
    assertThat(judge().finding().english())
        .startsWith(first.summary().english() + " " + first.advice().english());
  }

  @Test
  void aClusterWithRoomHasNeitherHarmNorCause() {
    pool("general", "'cpu':'100'", "'cpu':'20'");

    assertThat(judge().details().causes()).isEmpty();
    assertThat(judge().details().harm().english()).isEmpty();
  }
}
