package dev.tasuki.diagnosis;

import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.rule.admission.CreationRefused;
import dev.tasuki.diagnosis.rule.admission.PodSecurityRefuses;
import dev.tasuki.diagnosis.rule.admission.QuotaRefuses;
import dev.tasuki.diagnosis.rule.admission.WebhookRefuses;
import dev.tasuki.diagnosis.rule.container.ApiForbidden;
import dev.tasuki.diagnosis.rule.container.CommandFails;
import dev.tasuki.diagnosis.rule.container.ConfigMissing;
import dev.tasuki.diagnosis.rule.container.ConnectionsUsedUp;
import dev.tasuki.diagnosis.rule.container.Crashes;
import dev.tasuki.diagnosis.rule.container.FailsSinceEdit;
import dev.tasuki.diagnosis.rule.container.ImageNotPulled;
import dev.tasuki.diagnosis.rule.container.InitHangs;
import dev.tasuki.diagnosis.rule.container.LoginRejected;
import dev.tasuki.diagnosis.rule.container.OutOfMemory;
import dev.tasuki.diagnosis.rule.container.PortInUse;
import dev.tasuki.diagnosis.rule.container.ProbeFails;
import dev.tasuki.diagnosis.rule.container.ReadinessGateFails;
import dev.tasuki.diagnosis.rule.container.SharedMemoryFull;
import dev.tasuki.diagnosis.rule.container.StartBlocked;
import dev.tasuki.diagnosis.rule.errors.CredentialsRejected;
import dev.tasuki.diagnosis.rule.network.DnsDown;
import dev.tasuki.diagnosis.rule.network.EntryMissing;
import dev.tasuki.diagnosis.rule.network.IngressClassMissing;
import dev.tasuki.diagnosis.rule.network.IngressMisroutes;
import dev.tasuki.diagnosis.rule.network.IngressNotServed;
import dev.tasuki.diagnosis.rule.network.LoadBalancerPending;
import dev.tasuki.diagnosis.rule.network.LocalTrafficOnly;
import dev.tasuki.diagnosis.rule.network.PolicyBlocks;
import dev.tasuki.diagnosis.rule.network.RouteMisroutes;
import dev.tasuki.diagnosis.rule.network.RouteNotServed;
import dev.tasuki.diagnosis.rule.network.ScaledToZero;
import dev.tasuki.diagnosis.rule.network.SelectsNoPod;
import dev.tasuki.diagnosis.rule.network.SelectsOtherPods;
import dev.tasuki.diagnosis.rule.network.ServiceMissing;
import dev.tasuki.diagnosis.rule.network.WrongCorefile;
import dev.tasuki.diagnosis.rule.network.WrongDnsPolicy;
import dev.tasuki.diagnosis.rule.network.WrongPort;
import dev.tasuki.diagnosis.rule.network.WrongProtocol;
import dev.tasuki.diagnosis.rule.network.WrongTargetPort;
import dev.tasuki.diagnosis.rule.node.AffinityUnmet;
import dev.tasuki.diagnosis.rule.node.ClaimFull;
import dev.tasuki.diagnosis.rule.node.ClaimUnusable;
import dev.tasuki.diagnosis.rule.node.Evicted;
import dev.tasuki.diagnosis.rule.node.HostPortTaken;
import dev.tasuki.diagnosis.rule.node.NoNodeSelected;
import dev.tasuki.diagnosis.rule.node.NoRoom;
import dev.tasuki.diagnosis.rule.node.NodeDown;
import dev.tasuki.diagnosis.rule.node.NodesCordoned;
import dev.tasuki.diagnosis.rule.node.NodesOnDemand;
import dev.tasuki.diagnosis.rule.node.NodesTainted;
import dev.tasuki.diagnosis.rule.node.OnlyOneNode;
import dev.tasuki.diagnosis.rule.node.Preempted;
import dev.tasuki.diagnosis.rule.node.Unschedulable;
import dev.tasuki.diagnosis.rule.node.VolumeElsewhere;
import dev.tasuki.diagnosis.rule.workload.AutoscalerFails;
import dev.tasuki.diagnosis.rule.workload.BudgetBlocksDrain;
import dev.tasuki.diagnosis.rule.workload.BudgetExceedsReplicas;
import dev.tasuki.diagnosis.rule.workload.ConsumerStopped;
import dev.tasuki.diagnosis.rule.workload.ControllerFails;
import dev.tasuki.diagnosis.rule.workload.CronJobStalls;
import dev.tasuki.diagnosis.rule.workload.FinalizerHolds;
import dev.tasuki.diagnosis.rule.workload.JobFails;
import dev.tasuki.diagnosis.rule.workload.PodFailed;
import dev.tasuki.diagnosis.rule.workload.RolloutPaused;
import dev.tasuki.diagnosis.rule.workload.ScheduleSwitchedOff;
import dev.tasuki.diagnosis.rule.workload.SidecarKeepsJobOpen;
import dev.tasuki.diagnosis.rule.workload.StrategyStopsAll;
import dev.tasuki.diagnosis.rule.workload.Unavailable;
import java.util.List;
import java.util.stream.Stream;

/**
 * All rules. Those for a workload follow the life of a pod, and the first that finds something
 * counts: what stops a pod early leaves it no chance to fail later. Within a stage, a rule that
 * names a cause comes before the one that only quotes Kubernetes.
 */
final class Rules {
  /** Nothing that a lost node reports of its pods is up to date. */
  private static final List<WorkloadRule> NODE = List.of(new NodeDown());

  private static final List<WorkloadRule> ADMISSION =
      List.of(
          new QuotaRefuses(),
          new PodSecurityRefuses(),
          new WebhookRefuses(),
          new CreationRefused());

  /** An eviction is why its replacement has to be scheduled at all. */
  private static final List<WorkloadRule> EVICTION = List.of(new Evicted());

  /** From what excludes every possible node to what excludes only the last ones. */
  private static final List<WorkloadRule> SCHEDULING =
      List.of(
          new ClaimUnusable(),
          new NodesOnDemand(),
          new NoNodeSelected(),
          new Preempted(),
          new VolumeElsewhere(),
          new NodesCordoned(),
          new NodesTainted(),
          new HostPortTaken(),
          new AffinityUnmet(),
          new NoRoom(),
          new Unschedulable());

  private static final List<WorkloadRule> START =
      List.of(
          new ImageNotPulled(),
          new ConfigMissing(),
          new OutOfMemory(),
          new StartBlocked(),
          new CommandFails());

  /** The container says itself what it lacks. */
  private static final List<WorkloadRule> LAST_WORDS =
      List.of(
          new ApiForbidden(),
          new PortInUse(),
          new SharedMemoryFull(),
          new ClaimFull(),
          new WrongDnsPolicy());

  private static final List<WorkloadRule> JOBS = List.of(new SidecarKeepsJobOpen(), new JobFails());

  /** Rules for failures that the container's environment causes. */
  private static final List<WorkloadRule> SURROUNDINGS =
      List.of(new FailsSinceEdit(), new ConnectionsUsedUp(), new OnlyOneNode());

  private static final List<WorkloadRule> RUNNING =
      List.of(
          new ProbeFails(),
          new InitHangs(),
          new LoginRejected(),
          new PodFailed(),
          new Crashes(),
          new ReadinessGateFails());
  private static final List<WorkloadRule> ROLLOUT = List.of(new RolloutPaused(), new Unavailable());

  static final List<WorkloadRule> OF_WORKLOADS =
      Stream.of(
              NODE,
              ADMISSION,
              EVICTION,
              SCHEDULING,
              START,
              LAST_WORDS,
              JOBS,
              SURROUNDINGS,
              RUNNING,
              ROLLOUT)
          .flatMap(List::stream)
          .toList();

  /**
   * In the order in which a request meets them: the name, the Service, its pods, and then the
   * program.
   */
  static final List<CallRule> OF_CALLS =
      List.of(
          new WrongDnsPolicy(),
          new DnsDown(),
          ServiceMissing::check,
          new WrongCorefile(),
          WrongPort::check,
          new SelectsNoPod(),
          new ScaledToZero(),
          new SelectsOtherPods(),
          new WrongTargetPort(),
          new WrongProtocol(),
          new LocalTrafficOnly(),
          new CredentialsRejected());

  /** A policy can stop a call that has another fault too. */
  static final CallRule POLICIES = new PolicyBlocks();

  static final List<ClusterRule> OTHERS =
      List.of(
          new StrategyStopsAll(),
          new ControllerFails(),
          new AutoscalerFails(),
          new ConsumerStopped(),
          new IngressMisroutes(),
          new IngressClassMissing(),
          new IngressNotServed(),
          new LoadBalancerPending(),
          new RouteMisroutes(),
          new RouteNotServed(),
          new CronJobStalls(),
          new ScheduleSwitchedOff(),
          new EntryMissing(),
          new BudgetExceedsReplicas(),
          new BudgetBlocksDrain(),
          new FinalizerHolds());

  private Rules() {}
}
