package dev.tasuki.activities.shipped;

import dev.tasuki.activities.aws.ReplaceInstanceHandler;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.generic.CallAwsHandler;
import dev.tasuki.activities.aws.generic.ParameterSecrets;
import dev.tasuki.activities.aws.generic.ReadMetricHandler;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.diagnosis.DiagnoseCapacityHandler;
import dev.tasuki.activities.diagnosis.DiagnoseHandler;
import dev.tasuki.activities.diagnosis.DiagnoseNodeLoadHandler;
import dev.tasuki.activities.diagnosis.FindBackendHandler;
import dev.tasuki.activities.diagnosis.FindSymptomsHandler;
import dev.tasuki.activities.diagnosis.MeasureRecoveryHandler;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.gitops.compare.Renderings;
import dev.tasuki.activities.gitops.render.program.RenderPrograms;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.kubernetes.AccessReviewHandler;
import dev.tasuki.activities.kubernetes.ApiHealthHandler;
import dev.tasuki.activities.kubernetes.DecideCsrHandler;
import dev.tasuki.activities.kubernetes.EventsHandler;
import dev.tasuki.activities.kubernetes.TopHandler;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.argocd.PauseAutosyncHandler;
import dev.tasuki.activities.kubernetes.argocd.ResumeAutosyncHandler;
import dev.tasuki.activities.kubernetes.argocd.RollBackApplicationHandler;
import dev.tasuki.activities.kubernetes.argocd.SyncApplicationHandler;
import dev.tasuki.activities.kubernetes.argocd.TerminateOperationHandler;
import dev.tasuki.activities.kubernetes.certmanager.RenewCertificateHandler;
import dev.tasuki.activities.kubernetes.container.DebugHandler;
import dev.tasuki.activities.kubernetes.container.ExecHandler;
import dev.tasuki.activities.kubernetes.container.NetCheckHandler;
import dev.tasuki.activities.kubernetes.container.PodLogsHandler;
import dev.tasuki.activities.kubernetes.container.PodWorks;
import dev.tasuki.activities.kubernetes.container.RunJobHandler;
import dev.tasuki.activities.kubernetes.container.TestConnectionHandler;
import dev.tasuki.activities.kubernetes.container.ToolJob;
import dev.tasuki.activities.kubernetes.control.ControllersHandler;
import dev.tasuki.activities.kubernetes.drain.DrainNodeHandler;
import dev.tasuki.activities.kubernetes.drain.DrainPlanHandler;
import dev.tasuki.activities.kubernetes.helm.HelmHistoryHandler;
import dev.tasuki.activities.kubernetes.helm.HelmRollbackHandler;
import dev.tasuki.activities.kubernetes.mesh.CheckMeshHandler;
import dev.tasuki.activities.kubernetes.mesh.ReadRouteHandler;
import dev.tasuki.activities.kubernetes.mesh.ShiftRouteHandler;
import dev.tasuki.activities.kubernetes.node.CordonNodeHandler;
import dev.tasuki.activities.kubernetes.node.NodeLogsHandler;
import dev.tasuki.activities.kubernetes.node.TaintNodeHandler;
import dev.tasuki.activities.kubernetes.node.UncordonNodeHandler;
import dev.tasuki.activities.kubernetes.node.UntaintNodeHandler;
import dev.tasuki.activities.kubernetes.node.Uploads;
import dev.tasuki.activities.kubernetes.object.ApplyObjectHandler;
import dev.tasuki.activities.kubernetes.object.DeleteObjectHandler;
import dev.tasuki.activities.kubernetes.object.GetObjectHandler;
import dev.tasuki.activities.kubernetes.object.ListObjectsHandler;
import dev.tasuki.activities.kubernetes.object.PatchObjectHandler;
import dev.tasuki.activities.kubernetes.object.SetFieldHandler;
import dev.tasuki.activities.kubernetes.object.WaitForHandler;
import dev.tasuki.activities.kubernetes.pod.ForceDeletePodHandler;
import dev.tasuki.activities.kubernetes.pod.PodExposureHandler;
import dev.tasuki.activities.kubernetes.pod.PrunePodsHandler;
import dev.tasuki.activities.kubernetes.pod.QuarantinePodsHandler;
import dev.tasuki.activities.kubernetes.pod.ReleasePodsHandler;
import dev.tasuki.activities.kubernetes.secret.InspectSecretHandler;
import dev.tasuki.activities.kubernetes.secret.RotateSecretHandler;
import dev.tasuki.activities.kubernetes.usage.FindImageUsersHandler;
import dev.tasuki.activities.kubernetes.usage.FindOutdatedNodesHandler;
import dev.tasuki.activities.kubernetes.usage.FindUsersHandler;
import dev.tasuki.activities.kubernetes.usage.FindVariableHandler;
import dev.tasuki.activities.kubernetes.usage.TracePodPathHandler;
import dev.tasuki.activities.kubernetes.workload.CopyJobHandler;
import dev.tasuki.activities.kubernetes.workload.InspectWorkloadHandler;
import dev.tasuki.activities.kubernetes.workload.RestartHandler;
import dev.tasuki.activities.kubernetes.workload.RolloutHandler;
import dev.tasuki.activities.kubernetes.workload.RolloutStatusHandler;
import dev.tasuki.activities.kubernetes.workload.ScaleHandler;
import dev.tasuki.activities.kubernetes.workload.SetResourcesHandler;
import dev.tasuki.activities.kubernetes.workload.StartCronJobHandler;
import dev.tasuki.activities.kubernetes.workload.WorkloadHealthHandler;
import dev.tasuki.activities.plugin.ContextSources;
import dev.tasuki.activities.recipient.TaskHandler;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import java.time.InstantSource;
import java.util.List;
import java.util.TreeMap;

/** The handlers of this version: one for each action of the catalogue. */
public final class ShippedHandlers {

  private ShippedHandlers() {}

  /**
   * Creates the shipped action handlers for these systems.
   *
   * @param works what may run in clusters
   * @param uploads signs the URLs to which nodes upload logs
   */
  public static HandlerList on(
      KubernetesClients clusters,
      PodWorks works,
      Uploads uploads,
      AwsCalls aws,
      ParameterSecrets awsSecrets,
      InstallationHandlers installation,
      MonitoringApis monitoring) {
    InstantSource clock = InstantSource.system();
    GitRepositories repositories = new GitRepositories(monitoring.systems());
    Renderings renderings =
        new Renderings(
            clusters, monitoring.systems(), repositories, RenderPrograms.find(System.getenv()));
    ContextSources sources =
        new ContextSources(
            clusters, aws, monitoring.systems().guard().outbound(), installation.secrets());
    ToolJob tool = new ToolJob(clusters, works);
    List<ActionHandler<?, ?>> handlers =
        List.of(
            new AccessReviewHandler(clusters),
            new ApiHealthHandler(clusters, System::nanoTime),
            new ApplyObjectHandler(clusters),
            new CallAwsHandler(aws, awsSecrets, clock),
            new CheckMeshHandler(tool),
            new ControllersHandler(clusters),
            new CordonNodeHandler(clusters),
            new DebugHandler(clusters, works),
            new DecideCsrHandler(clusters, clock),
            new DeleteObjectHandler(clusters, clock),
            new DrainNodeHandler(clusters, clock),
            new DrainPlanHandler(clusters, clock),
            new EventsHandler(clusters, clock),
            new ExecHandler(clusters, works, clock),
            new FindImageUsersHandler(clusters),
            new FindOutdatedNodesHandler(clusters),
            new FindUsersHandler(clusters),
            new FindVariableHandler(clusters),
            new FindBackendHandler(clusters),
            new FindSymptomsHandler(clusters, clock),
            new ForceDeletePodHandler(clusters),
            new GetObjectHandler(clusters),
            new HelmHistoryHandler(tool),
            new HelmRollbackHandler(tool),
            new InspectSecretHandler(clusters),
            new ListObjectsHandler(clusters),
            new NetCheckHandler(clusters, works, clock),
            new NodeLogsHandler(clusters, uploads, clock),
            new PatchObjectHandler(clusters),
            new SetFieldHandler(clusters),
            new PauseAutosyncHandler(clusters),
            new PodExposureHandler(clusters),
            new PodLogsHandler(clusters, works),
            new PrunePodsHandler(clusters, clock),
            new StartCronJobHandler(clusters),
            new CopyJobHandler(clusters),
            new QuarantinePodsHandler(clusters),
            new ReadMetricHandler(aws, clock),
            new ReleasePodsHandler(clusters),
            new RenewCertificateHandler(clusters, clock),
            new ReplaceInstanceHandler(aws, clusters),
            new ResumeAutosyncHandler(clusters),
            new RollBackApplicationHandler(clusters, clock),
            new RestartHandler(clusters, clock),
            new RolloutHandler(clusters, clock),
            new RolloutStatusHandler(clusters, clock),
            new DiagnoseHandler(clusters, monitoring, renderings, installation.teamRows(), clock),
            new MeasureRecoveryHandler(clusters, monitoring, clock),
            new DiagnoseCapacityHandler(clusters, clock),
            new DiagnoseNodeLoadHandler(clusters, clock),
            new InspectWorkloadHandler(clusters, clock),
            new WorkloadHealthHandler(clusters, clock),
            new ReadRouteHandler(clusters),
            new ShiftRouteHandler(clusters),
            new RotateSecretHandler(clusters),
            new RunJobHandler(clusters, works, clock),
            new ScaleHandler(clusters),
            new SetResourcesHandler(clusters, clock),
            new SyncApplicationHandler(clusters, clock),
            new TaintNodeHandler(clusters),
            new TaskHandler(),
            new TerminateOperationHandler(clusters),
            new TestConnectionHandler(clusters, works),
            new TopHandler(clusters),
            new TracePodPathHandler(clusters, works.allowed()),
            new UncordonNodeHandler(clusters),
            new UntaintNodeHandler(clusters),
            new WaitForHandler(clusters, clock));
    return installation
        .on(monitoring.systems(), aws)
        .with(SystemHandlers.on(monitoring, aws))
        .with(GitHandlers.on(renderings, clock))
        .with(installation.onDatabases(monitoring.systems(), aws, clusters))
        .with(handlers)
        .with(BundledHandlers.on(sources))
        .with(TypedAwsHandlers.on(aws, clock));
  }

  /** The handlers where nothing but clusters is configured. */
  public static HandlerList on(KubernetesClients clusters, PodWorks works, Uploads uploads) {
    return on(
        clusters,
        works,
        uploads,
        SdkCalls.NONE,
        ParameterSecrets.NONE,
        InstallationHandlers.NONE,
        MonitoringApis.NONE);
  }

  /** The handlers with no system to work on, to see which there are. */
  public static HandlerList unconnected() {
    return on(new ConfiguredClusters(new TreeMap<>()), PodWorks.NONE, Uploads.NONE);
  }
}
