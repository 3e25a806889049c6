package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.gitops.compare.RenderingContext;
import dev.tasuki.activities.gitops.compare.Renderings;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.kubernetes.control.Control;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.ControllerSearch;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.activities.kubernetes.control.NamedObject;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.catalogue.kubernetes.diagnosis.Offer;
import dev.tasuki.catalogue.kubernetes.fixes.FixLookup;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Follows a faulty field to the commit behind it, and chooses the way in which a fix would stay.
 */
public record Tracer(Renderings renderings, ActionCall call, InstantSource clock) {
  private static final TraceFault.Deployer NOBODY =
      new TraceFault.Deployer("", "", "", false, false, -1, List.of());

  /**
   * What there is to know.
   *
   * @param withGit false to read only the cluster
   */
  public TraceFault.Output trace(TraceFault.Input input, boolean withGit) {
    return trace(input, withGit, Text.EMPTY);
  }

  private TraceFault.Output trace(TraceFault.Input input, boolean withGit, Text unread) {
    TraceFault.Output found = follow(input, withGit, unread);
    return found.with(FixLookup.of(input, found));
  }

  /** Reads only the cluster, and says why. */
  TraceFault.Output without(TraceFault.Input input, SystemFailure ofGit) {
    Text why = ofGit.how().text();
    return trace(input, false, NotRendered.mayPass(why) ? why : Text.of("trace.unread", why));
  }

  private TraceFault.Output follow(TraceFault.Input input, boolean withGit, Text unread) {
    KubernetesClient client = renderings.clients().reading(call);
    String[] kindAndName = input.object().split("/", 2);
    JsonNode object =
        NamedObject.read(client, "", kindAndName[0], input.namespace(), kindAndName[1]);
    RenderingContext context = renderings.context(call, input.argoNamespace());
    ControllerSearch controllers = context.controllers();
    Control control = controllers.of(object, FaultyFields.pointer(input, object));
    Text notice = control.notice().orElse(Text.EMPTY);
    if (control.chain().isEmpty() || !control.chain().getFirst().deploys()) {
      return new TraceFault.Output(
          control.reverts() ? "manual" : "direct",
          Text.EMPTY,
          notice.rendered(),
          NOBODY,
          NOBODY,
          TraceFault.GitFix.NONE,
          Offer.none());
    }
    Controller nearest = control.chain().getFirst();
    FaultyFields fault = FaultyFields.of(input, object, client);
    GitFinding finding = withGit ? inGit(fault, control, context) : GitFinding.nothing(Text.EMPTY);
    if (finding.sync().isEmpty()
        && (finding.way() == GitFinding.Way.NOTHING || !finding.origin().isEmpty())) {
      finding = bySync(fault, control, finding);
    }
    boolean application = nearest.kind().equals(Controller.APPLICATION) && nearest.isRead();
    Optional<Control> againstPause =
        application ? controllers.againstPause(nearest.object()) : Optional.empty();
    boolean pauseHolds = application && againstPause.isEmpty();
    String way =
        switch (finding.way()) {
          case FIX -> "git";
          case CORRECTED -> "corrected";
          case NOT_IN_GIT -> "manual";
          case NOTHING ->
              pauseHolds ? "pause" : control.reverts() || application ? "manual" : "direct";
        };
    List<Text> notes = new ArrayList<>(List.of(unread, finding.note()));
    if (finding.way() == GitFinding.Way.NOTHING) {
      notes.add(notice);
      againstPause.ifPresent(above -> notes.add(above.whyNoPause()));
    }
    return new TraceFault.Output(
        way,
        finding.origin().rendered(),
        Text.join(" ", notes.stream().filter(one -> !one.isEmpty()).toList()).rendered(),
        deployer(finding.reader().orElse(nearest), pauseHolds, finding.sync()),
        deployer(nearest, pauseHolds, finding.sync()),
        finding.fix(),
        Offer.none());
  }

  private static TraceFault.Deployer deployer(
      Controller deployer, boolean pauseHolds, Optional<FaultySync> sync) {
    return new TraceFault.Deployer(
        deployer.kind(),
        deployer.namespace(),
        deployer.name(),
        deployer.kind().equals(Controller.APPLICATION_SET) || deployer.syncsByItself(),
        pauseHolds,
        sync.flatMap(FaultySync::before).map(GitSource.Sync::id).orElse(-1L),
        sync.stream()
            .flatMap(one ->
                one.later().stream().filter(later -> !later.commit().equals(one.sync().commit())))
            .map(later -> ShortHash.of(later.commit()))
            .distinct()
            .limit(10)
            .toList());
  }

  private GitFinding inGit(FaultyFields fault, Control control, RenderingContext context) {
    boolean declared =
        control.sources().stream()
            .anyMatch(
                source -> renderings.repositories().at(source.url(), call.target()).isPresent());
    if (!declared) {
      return GitFinding.nothing(
          control.sources().isEmpty()
              ? PinnedSources.chart(control.chain().getFirst())
              : Text.of("trace.undeclared"));
    }
    return new FaultSearch(fault, control, context, clock.instant()).find();
  }

  /** The sync during which the object changed. It is named if no commit is, and never fixed. */
  private GitFinding bySync(FaultyFields fault, Control control, GitFinding finding) {
    Controller nearest = control.chain().getFirst();
    List<GitSource.Sync> syncs =
        nearest.tool() == Controller.Tool.ARGOCD
            ? nearest.history()
            : control.sources().stream()
                .filter(source -> source.deployer().equals(nearest))
                .flatMap(source -> source.syncs().stream())
                .toList();
    Optional<FaultySync> sync =
        fault
            .changedAt()
            .filter(at -> fault.rollBack() || at.isAfter(clock.instant().minus(Blame.RECENT)))
            .flatMap(at -> FaultySync.during(nearest, syncs, at))
            .filter(one -> one.before().isPresent());
    return finding.blaming(
        sync.filter(_ -> finding.origin().isEmpty())
            .map(one -> bySync(fault, one.before().orElseThrow(), one.sync()))
            .orElse(finding.origin()),
        sync);
  }

  /** Empty if only the Application's own settings have changed. */
  private static Text bySync(FaultyFields fault, GitSource.Sync before, GitSource.Sync sync) {
    return before.commit().equals(sync.commit())
        ? Text.EMPTY
        : Text.of(
            "trace.by-sync",
            fault.object(),
            sync.ended(),
            ShortHash.of(before.commit()),
            ShortHash.of(sync.commit()));
  }
}
