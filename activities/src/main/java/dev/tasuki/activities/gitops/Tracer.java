package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.Control;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.ControllerSearch;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.activities.kubernetes.control.NamedObject;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.attempt.ActionCall;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.catalogue.kubernetes.diagnosis.Offer;
import dev.tasuki.catalogue.kubernetes.fixes.FixLookup;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Follows a faulty field to the commit behind it, and chooses the way in which a fix would stay.
 */
public record Tracer(
    KubernetesClients clients, GitRepositories repositories, ActionCall call, InstantSource clock) {
  private static final TraceFault.Deployer NOBODY =
      new TraceFault.Deployer("", "", "", false, false, -1, List.of());
  private static final int LISTED = 3;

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
    return trace(input, false, Text.of("trace.unread", ofGit.how().text()));
  }

  private TraceFault.Output follow(TraceFault.Input input, boolean withGit, Text unread) {
    KubernetesClient client = clients.reading(call);
    String[] kindAndName = input.object().split("/", 2);
    JsonNode object =
        NamedObject.read(client, "", kindAndName[0], input.namespace(), kindAndName[1]);
    ControllerSearch controllers = new ControllerSearch(clients, call, input.argoNamespace());
    Control control = controllers.of(object, FaultyFields.pointer(input, object));
    Text notice = control.notice().orElse(Text.EMPTY);
    if (control.chain().isEmpty() || !control.chain().getFirst().deploys()) {
      return new TraceFault.Output(
          control.reverts() ? "manual" : "direct",
          Text.EMPTY,
          notice.rendered(),
          NOBODY,
          TraceFault.GitFix.NONE,
          Offer.none());
    }
    Controller nearest = control.chain().getFirst();
    FaultyFields fault = FaultyFields.of(input, object, control, client);
    Found found =
        withGit ? inGit(fault, control) : new Found(nearest, GitFinding.nothing(Text.EMPTY));
    GitFinding finding =
        found.finding().origin().isEmpty() && found.finding().way() == GitFinding.Way.NOTHING
            ? bySync(fault, control, found.finding())
            : found.finding();
    boolean application = nearest.kind().equals(Controller.APPLICATION) && nearest.isRead();
    Optional<Control> againstPause =
        application ? controllers.againstPause(nearest.object()) : Optional.empty();
    boolean pauseHolds = application && againstPause.isEmpty();
    String way =
        switch (finding.way()) {
          case FIX -> "git";
          case CORRECTED -> "corrected";
          case NOTHING ->
              pauseHolds ? "pause" : control.reverts() || application ? "manual" : "direct";
        };
    List<Text> notes = new ArrayList<>(List.of(unread, finding.note()));
    if (finding.way() == GitFinding.Way.NOTHING) {
      notes.add(notice);
    }
    againstPause
        .filter(_ -> finding.way() == GitFinding.Way.NOTHING)
        .ifPresent(above -> notes.add(above.whyNoPause()));
    // A commit in the source of a parent is not in the history of the nearest Application.
    Optional<FaultySync> sync = finding.sync().filter(_ -> found.deployer().equals(nearest));
    return new TraceFault.Output(
        way,
        finding.origin().rendered(),
        Text.join(" ", notes.stream().filter(one -> !one.isEmpty()).toList()).rendered(),
        deployer(found.deployer(), pauseHolds && found.deployer().equals(nearest), sync),
        finding.fix(),
        Offer.none());
  }

  private record Found(Controller deployer, GitFinding finding) {}

  private static TraceFault.Deployer deployer(
      Controller deployer, boolean pauseHolds, Optional<FaultySync> sync) {
    return new TraceFault.Deployer(
        deployer.kind(),
        deployer.namespace(),
        deployer.name(),
        deployer.syncsByItself(),
        pauseHolds,
        sync.flatMap(FaultySync::before).map(GitSource.Sync::id).orElse(-1L),
        sync.stream()
            .flatMap(
                one ->
                    one.later().stream()
                        .filter(later -> !later.commit().equals(one.sync().commit())))
            .map(later -> ShortHash.of(later.commit()))
            .distinct()
            .limit(10)
            .toList());
  }

  /**
   * Returns the finding of the first source that contains the fault, or else that of the nearest
   * source.
   */
  private Found inGit(FaultyFields fault, Control control) {
    Controller nearest = control.chain().getFirst();
    List<GitFinding> doubts = new ArrayList<>();
    for (GitSource source : control.sources()) {
      GitFinding finding =
          repositories
              .at(source.url(), call.target())
              .map(repository -> repository.work(copy -> inSource(fault, source, repository, copy)))
              .orElseGet(() -> GitFinding.nothing(Text.of("trace.undeclared")));
      if (finding.way() != GitFinding.Way.NOTHING || !finding.origin().isEmpty()) {
        return new Found(source.deployer(), finding);
      }
      doubts.add(finding);
    }
    return new Found(
        nearest, doubts.isEmpty() ? GitFinding.nothing(Text.EMPTY) : doubts.getFirst());
  }

  private GitFinding inSource(
      FaultyFields fault, GitSource source, RemoteRepository repository, RepositoryCopy copy)
      throws IOException {
    String base = source.branch().isEmpty() ? copy.defaultBranch() : source.branch();
    Optional<RevCommit> head =
        base.matches(GitContracts.BRANCH) ? copy.find(base) : Optional.empty();
    if (head.isEmpty()) {
      return GitFinding.nothing(
          Text.of("trace.pinned", source.deployer().shown(), OutsideText.line(base, 100)));
    }
    // Flux does not say which commit a chart with an unchanged version is from.
    RevCommit deployed = copy.commit(source.applied()).orElse(head.get());
    List<CommitSearch.Suspect> suspects =
        new CommitSearch(fault, source, copy, deployed, clock.instant())
            .suspects().stream()
                .filter(suspect -> new RevertPlan(fault, repository, copy, suspect).helps())
                .toList();
    if (suspects.size() > 1) {
      List<Text> named = new ArrayList<>();
      for (CommitSearch.Suspect suspect : suspects) {
        named.add(placed(RevertPlan.named(copy, suspect.commit().commit()), suspect));
      }
      return GitFinding.nothing(
          Text.of(
              "trace.several-commits",
              fault.object(),
              Text.join("; ", ShortList.ofTexts(named, LISTED))));
    }
    return suspects.isEmpty()
        ? new EditPlan(fault, copy).of(source, base, head.get())
        : new RevertPlan(fault, repository, copy, suspects.getFirst())
            .of(source, base, head.get(), deployed);
  }

  private static Text placed(Text commit, CommitSearch.Suspect suspect) {
    String place =
        suspect.values().stream()
            .map(one -> one.file() + ":" + one.place().line())
            .findFirst()
            .orElseGet(() -> suspect.commit().files().getFirst());
    return Text.join(", ", commit, OutsideText.line(place, 200));
  }

  /** Without the repository, only the revision is known that the sync deployed. */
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
            .filter(
                at -> fault.rollBack() || at.isAfter(clock.instant().minus(CommitSearch.RECENT)))
            .flatMap(at -> FaultySync.during(nearest, syncs, at))
            .filter(one -> one.before().isPresent());
    return finding.blaming(
        sync.map(one -> bySync(fault, one.before().orElseThrow(), one.sync())).orElse(Text.EMPTY),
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
