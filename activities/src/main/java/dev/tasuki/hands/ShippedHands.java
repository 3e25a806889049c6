package dev.tasuki.hands;

import dev.tasuki.activity.Hand;
import dev.tasuki.activity.HandList;
import dev.tasuki.argocd.PauseAutosyncHand;
import dev.tasuki.argocd.ResumeAutosyncHand;
import dev.tasuki.argocd.RollBackApplicationHand;
import dev.tasuki.argocd.SyncApplicationHand;
import dev.tasuki.argocd.TerminateOperationHand;
import dev.tasuki.aws.ReplaceInstanceHand;
import dev.tasuki.aws.call.AwsCalls;
import dev.tasuki.aws.generic.CallAwsHand;
import dev.tasuki.aws.generic.ParameterSecrets;
import dev.tasuki.aws.generic.ReadMetricHand;
import dev.tasuki.aws.sdk.SdkCalls;
import dev.tasuki.certmanager.RenewCertificateHand;
import dev.tasuki.helm.HelmHistoryHand;
import dev.tasuki.helm.HelmRollbackHand;
import dev.tasuki.kubernetes.AccessReviewHand;
import dev.tasuki.kubernetes.ApiHealthHand;
import dev.tasuki.kubernetes.DecideCsrHand;
import dev.tasuki.kubernetes.EventsHand;
import dev.tasuki.kubernetes.TopHand;
import dev.tasuki.kubernetes.access.ConfiguredClusters;
import dev.tasuki.kubernetes.access.KubernetesClients;
import dev.tasuki.kubernetes.container.DebugHand;
import dev.tasuki.kubernetes.container.ExecHand;
import dev.tasuki.kubernetes.container.NetCheckHand;
import dev.tasuki.kubernetes.container.PodLogsHand;
import dev.tasuki.kubernetes.container.PodWorks;
import dev.tasuki.kubernetes.container.RunJobHand;
import dev.tasuki.kubernetes.container.ToolJob;
import dev.tasuki.kubernetes.drain.DrainNodeHand;
import dev.tasuki.kubernetes.drain.DrainPlanHand;
import dev.tasuki.kubernetes.node.CordonNodeHand;
import dev.tasuki.kubernetes.node.NodeLogsHand;
import dev.tasuki.kubernetes.node.TaintNodeHand;
import dev.tasuki.kubernetes.node.UncordonNodeHand;
import dev.tasuki.kubernetes.node.UntaintNodeHand;
import dev.tasuki.kubernetes.node.Uploads;
import dev.tasuki.kubernetes.object.ApplyObjectHand;
import dev.tasuki.kubernetes.object.DeleteObjectHand;
import dev.tasuki.kubernetes.object.GetObjectHand;
import dev.tasuki.kubernetes.object.ListObjectsHand;
import dev.tasuki.kubernetes.object.PatchObjectHand;
import dev.tasuki.kubernetes.object.WaitForHand;
import dev.tasuki.kubernetes.pod.ForceDeletePodHand;
import dev.tasuki.kubernetes.pod.PrunePodsHand;
import dev.tasuki.kubernetes.pod.QuarantinePodsHand;
import dev.tasuki.kubernetes.pod.ReleasePodsHand;
import dev.tasuki.kubernetes.workload.InspectWorkloadHand;
import dev.tasuki.kubernetes.workload.RolloutHand;
import dev.tasuki.kubernetes.workload.RolloutStatusHand;
import dev.tasuki.kubernetes.workload.ScaleHand;
import dev.tasuki.kubernetes.workload.SetResourcesHand;
import dev.tasuki.kubernetes.workload.StartCronJobHand;
import dev.tasuki.mesh.CheckMeshHand;
import dev.tasuki.mesh.ReadRouteHand;
import dev.tasuki.mesh.ShiftRouteHand;
import dev.tasuki.monitoring.MonitoringApis;
import dev.tasuki.people.TaskHand;
import java.time.InstantSource;
import java.util.List;
import java.util.TreeMap;

/** The hands of this version: one for each action of the catalogue. */
public final class ShippedHands {

  private ShippedHands() {}

  /**
   * The hands on these systems.
   *
   * @param works what may be run within clusters
   * @param uploads let a node store its logs
   */
  public static HandList on(
      KubernetesClients clusters,
      PodWorks works,
      Uploads uploads,
      AwsCalls aws,
      ParameterSecrets awsSecrets,
      InstallationHands installation,
      MonitoringApis monitoring) {
    InstantSource clock = InstantSource.system();
    ToolJob tool = new ToolJob(clusters, works);
    List<Hand<?, ?>> hands =
        List.of(
            new AccessReviewHand(clusters),
            new ApiHealthHand(clusters, System::nanoTime),
            new ApplyObjectHand(clusters),
            new CallAwsHand(aws, awsSecrets, clock),
            new CheckMeshHand(tool),
            new CordonNodeHand(clusters),
            new DebugHand(clusters, works),
            new DecideCsrHand(clusters, clock),
            new DeleteObjectHand(clusters, clock),
            new DrainNodeHand(clusters, clock),
            new DrainPlanHand(clusters, clock),
            new EventsHand(clusters, clock),
            new ExecHand(clusters, works, clock),
            new ForceDeletePodHand(clusters),
            new GetObjectHand(clusters),
            new HelmHistoryHand(tool),
            new HelmRollbackHand(tool),
            new ListObjectsHand(clusters),
            new NetCheckHand(clusters, works, clock),
            new NodeLogsHand(clusters, uploads, clock),
            new PatchObjectHand(clusters),
            new PauseAutosyncHand(clusters),
            new PodLogsHand(clusters, works),
            new PrunePodsHand(clusters, clock),
            new StartCronJobHand(clusters),
            new QuarantinePodsHand(clusters),
            new ReadMetricHand(aws, clock),
            new ReleasePodsHand(clusters),
            new RenewCertificateHand(clusters, clock),
            new ReplaceInstanceHand(aws, clusters),
            new ResumeAutosyncHand(clusters),
            new RollBackApplicationHand(clusters, clock),
            new RolloutHand(clusters),
            new RolloutStatusHand(clusters, clock),
            new InspectWorkloadHand(clusters),
            new ReadRouteHand(clusters),
            new ShiftRouteHand(clusters),
            new RunJobHand(clusters, works, clock),
            new ScaleHand(clusters),
            new SetResourcesHand(clusters),
            new SyncApplicationHand(clusters, clock),
            new TaintNodeHand(clusters),
            new TaskHand(),
            new TerminateOperationHand(clusters),
            new TopHand(clusters),
            new UncordonNodeHand(clusters),
            new UntaintNodeHand(clusters),
            new WaitForHand(clusters, clock));
    return installation
        .on(monitoring.systems(), aws)
        .with(SystemHands.on(monitoring, aws))
        .with(hands)
        .with(TypedAwsHands.on(aws, clock));
  }

  /** The hands where nothing but clusters is configured. */
  public static HandList on(KubernetesClients clusters, PodWorks works, Uploads uploads) {
    return on(
        clusters,
        works,
        uploads,
        SdkCalls.NONE,
        ParameterSecrets.NONE,
        InstallationHands.NONE,
        MonitoringApis.NONE);
  }

  /** The hands with no system to work on, to see which there are. */
  public static HandList unconnected() {
    return on(new ConfiguredClusters(new TreeMap<>()), PodWorks.NONE, Uploads.NONE);
  }
}
