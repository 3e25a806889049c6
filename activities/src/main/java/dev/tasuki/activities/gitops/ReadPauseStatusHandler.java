package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.argocd.AutosyncPause;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.ReadingHandler;
import dev.tasuki.catalogue.argocd.ReadPauseStatus;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.Optional;
import org.eclipse.jgit.revwalk.RevCommit;

/** Tells whether Git still has the fault for which an auto-sync was paused. */
public record ReadPauseStatusHandler(KubernetesClients clients, GitRepositories repositories)
    implements ReadingHandler<ReadPauseStatus.Input, ReadPauseStatus.Output> {
  @Override
  public ReadPauseStatus.Output read(ReadPauseStatus.Input input, Attempt attempt) {
    Optional<AutosyncPause> found =
        AutosyncPause.find(clients, attempt, input.namespace(), input.application())
            .filter(one -> one.isInForce() || one.isOver());
    if (found.isEmpty()) {
      return new ReadPauseStatus.Output(
          "gone", false, "", false, Text.of("pause.gone", input.application()));
    }
    AutosyncPause pause = found.get();
    if (pause.isOver()) {
      return output("on", false, pause, Text.of("pause.over", input.application()));
    }
    if (input.fix().repository().isEmpty()) {
      String atPause = input.revision().isEmpty() ? pause.revisionAtPause() : input.revision();
      return pause.revision().equals(atPause)
          ? output("faulty", false, pause, Text.of("pause.unchanged"))
          : output("unknown", false, pause, Text.of("pause.unknown"));
    }
    return repositories
        .named(input.fix().repository(), attempt.call().target())
        .work(copy -> inGit(copy, input.fix(), pause));
  }

  private static ReadPauseStatus.Output inGit(
      RepositoryCopy copy, TraceFault.GitFix fix, AutosyncPause pause) throws IOException {
    if (FaultInGit.isIn(copy, copy.head(fix.base()), fix)) {
      return output("faulty", false, pause, Text.of("pause.faulty"));
    }
    boolean seen = false;
    for (String revision : pause.revision().split(",", -1)) {
      Optional<RevCommit> compared = copy.commit(revision);
      seen |= compared.isPresent() && !FaultInGit.isIn(copy, compared.get(), fix);
    }
    return output("corrected", seen, pause, Text.of("pause.corrected"));
  }

  private static ReadPauseStatus.Output output(
      String state, boolean seen, AutosyncPause pause, Text summary) {
    return new ReadPauseStatus.Output(
        state,
        seen,
        pause.revision(),
        pause.differing().isEmpty(),
        Text.join(" ", summary, pause.effectOfSync()));
  }
}
