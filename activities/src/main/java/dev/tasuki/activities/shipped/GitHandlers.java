package dev.tasuki.activities.shipped;

import dev.tasuki.activities.git.CommitFixHandler;
import dev.tasuki.activities.git.DeleteBranchHandler;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.ReadGitFileHandler;
import dev.tasuki.activities.git.pull.ClosePullRequestHandler;
import dev.tasuki.activities.git.pull.MergePullRequestHandler;
import dev.tasuki.activities.git.pull.OpenPullRequestHandler;
import dev.tasuki.activities.git.pull.ReadPullRequestHandler;
import dev.tasuki.activities.gitops.MergeFixHandler;
import dev.tasuki.activities.gitops.ReadFixStatusHandler;
import dev.tasuki.activities.gitops.ReadPauseStatusHandler;
import dev.tasuki.activities.gitops.ReadSyncStatusHandler;
import dev.tasuki.activities.gitops.RefreshSourceHandler;
import dev.tasuki.activities.gitops.TraceFaultHandler;
import dev.tasuki.activities.gitops.compare.Renderings;
import dev.tasuki.activities.gitops.updaters.Updaters;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.argocd.EndPauseHandler;
import dev.tasuki.activities.kubernetes.argocd.RestoreAutosyncHandler;
import java.time.InstantSource;
import java.util.List;

/** The handlers that fix a fault in Git, and see the fix deployed. */
public final class GitHandlers {
  private GitHandlers() {}

  public static List<ActionHandler<?, ?>> on(Renderings renderings, InstantSource clock) {
    KubernetesClients clusters = renderings.clients();
    GitRepositories repositories = renderings.repositories();
    return List.of(
        new CommitFixHandler(repositories, clock, Updaters::apply),
        new ReadGitFileHandler(repositories),
        new DeleteBranchHandler(repositories),
        new OpenPullRequestHandler(repositories),
        new ClosePullRequestHandler(repositories),
        new ReadPullRequestHandler(repositories),
        new MergePullRequestHandler(repositories),
        new TraceFaultHandler(renderings, clock),
        new MergeFixHandler(renderings),
        new ReadFixStatusHandler(clusters),
        new RefreshSourceHandler(clusters),
        new ReadSyncStatusHandler(clusters, repositories, clock),
        new ReadPauseStatusHandler(renderings),
        new EndPauseHandler(clusters),
        new RestoreAutosyncHandler(clusters));
  }
}
