package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.gitops.compare.RenderingContext;
import dev.tasuki.activities.gitops.compare.Renderings;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.argocd.AutosyncPause;
import dev.tasuki.activities.kubernetes.control.Control;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.catalogue.argocd.ReadPauseStatus;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.revwalk.RevCommit;

/** Tells whether Git still has the fault for which an auto-sync was paused. */
public record ReadPauseStatusHandler(Renderings renderings)
    implements ReadingHandler<ReadPauseStatus.Input, ReadPauseStatus.Output> {
  @Override
  public ReadPauseStatus.Output read(ReadPauseStatus.Input input, Attempt attempt) {
    Optional<AutosyncPause> found =
        AutosyncPause.find(renderings.clients(), attempt, input.namespace(), input.application())
            .filter(one -> one.isInForce() || one.isOver());
    if (found.isEmpty()) {
      return new ReadPauseStatus.Output(
          "gone", false, "", false, List.of(), "", Text.of("pause.gone", input.application()));
    }
    AutosyncPause pause = found.get();
    if (pause.isOver()) {
      return output("on", false, pause, Text.of("pause.over", input.application()));
    }
    String atPause = input.revision().isEmpty() ? pause.revisionAtPause() : input.revision();
    if (!input.fix().faults().isEmpty()) {
      return rendered(input, attempt, pause, pause.revision().equals(atPause));
    }
    if (input.fix().repository().isEmpty()) {
      return pause.revision().equals(atPause)
          ? output("faulty", false, pause, Text.of("pause.unchanged"))
          : output("unknown", false, pause, Text.of("pause.unknown"));
    }
    return renderings
        .repositories()
        .named(input.fix().repository(), attempt.call().target())
        .work(copy -> inGit(copy, input.fix(), pause));
  }

  private ReadPauseStatus.Output rendered(
      ReadPauseStatus.Input input, Attempt attempt, AutosyncPause pause, boolean unchanged) {
    RenderingContext context = renderings.context(attempt.call(), input.namespace());
    Control control =
        context
            .controllers()
            .ofDeployer(Controller.APPLICATION, input.namespace(), input.application());
    RenderedPause.Verdict verdict =
        new RenderedPause(control, context, input.fix().faults()).judge();
    JsonNode application = control.chain().getFirst().object();
    // The Application was read twice, and the verdict holds for the second reading.
    boolean seen = verdict.released().isPresent() && pause.isAsIn(application);
    return new ReadPauseStatus.Output(
        unchanged && verdict.state().equals("unknown") ? "faulty" : verdict.state(),
        seen,
        pause.revision(),
        pause.differing().isEmpty(),
        verdict.released().orElse(List.of()),
        seen ? pause.sources() : "",
        Text.join(" ", verdict.summary(), pause.effectOfSync()));
  }

  /** For a fix without its faults, as runs of release 0.4.0 have stored it. */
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
        List.of(),
        "",
        Text.join(" ", summary, pause.effectOfSync()));
  }
}
