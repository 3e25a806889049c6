package dev.tasuki.activities.gitops;

import dev.tasuki.activities.gitops.compare.Branch;
import dev.tasuki.activities.gitops.compare.FieldHistory;
import dev.tasuki.activities.gitops.compare.GitState;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedApplication;
import dev.tasuki.activities.gitops.compare.RenderedState;
import dev.tasuki.activities.gitops.compare.RenderingContext;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.kubernetes.control.Control;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Renders an application to find a fault in Git, the commit that brought it, and its fix. */
record FaultSearch(FaultyFields fault, Control control, RenderingContext context, Instant now) {
  /** A rendering that has the fault, and the fields that show it. */
  private record Shown(
      RenderedApplication application, RenderedState rendering, List<FaultyFields.Field> fields) {}

  GitFinding find() {
    try {
      return search();
    } catch (NotRendered e) {
      return GitFinding.nothing(
          Text.of("trace.not-rendered", control.chain().getFirst().shown(), e.why()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private GitFinding search() throws NotRendered, IOException {
    if (fault.fields().isEmpty()) {
      return GitFinding.nothing(Text.of("trace.no-commit", fault.object()));
    }
    GitState heads = GitState.heads(context.revisions());
    GitState deployed = heads.at(control.sources(), GitSource::applied);
    Optional<Shown> shown = shown(deployed).or(() -> shown(heads));
    if (shown.isEmpty()) {
      return notInGit(RenderedApplication.renderable(control, context, heads).at(heads));
    }
    RenderedApplication application = shown.get().application();
    List<FaultyFields.Field> fields = fault.suspects(shown.get().fields());
    FieldHistory history =
        new FieldHistory(
            application,
            shown.get().rendering(),
            fields.stream().map(FaultyFields.Field::field).toList(),
            fault.rollBack() ? Instant.MIN : now.minus(Blame.RECENT));
    Optional<Blame> found = blame(history, shown.get(), fields);
    Text lost = lostSettings(shown.get().rendering(), found);
    // With other settings, an earlier value may never have run, unless a revision still has it.
    Optional<Blame> blame =
        found.filter(one -> lost.isEmpty() || (fault.rollBack() && !one.wanted().isEmpty()));
    Optional<FaultySync> sync = blame.flatMap(one -> syncOf(one.named()));
    Text origin =
        blame
            .map(one ->
                BlameText.origin(
                    one,
                    one.shownFields(fields.stream().map(FaultyFields.Field::field).toList()),
                    sync))
            .orElse(Text.EMPTY);
    FixPlan plan = new FixPlan(application, shown.get().rendering(), fields, blame);
    try {
      Text pinned = PinnedSources.inGit(control, context.revisions());
      return plan.at(application.at(heads), pinned)
          .blaming(origin, sync)
          .noting(history.doubt(), lost);
    } catch (NotRendered e) {
      return plan.none(Text.of("trace.not-rendered", application.nearest().shown(), e.why()))
          .blaming(origin, sync);
    }
  }

  /** A parent counts only if what it renders leads to the fault: the cluster may override it. */
  private Optional<Shown> shown(GitState state) {
    for (RenderedApplication application : RenderedApplication.candidates(control, context)) {
      Optional<RenderedState> rendering = application.ifValid(state);
      List<FaultyFields.Field> fields =
          fault.fields().stream()
              .filter(field -> rendering.filter(field::isFaultyIn).isPresent())
              .toList();
      if (!fields.isEmpty()) {
        return Optional.of(new Shown(application, rendering.orElseThrow(), fields));
      }
    }
    return Optional.empty();
  }

  /** Says so if the commits were rendered with settings that are younger than they are. */
  private Text lostSettings(RenderedState rendering, Optional<Blame> blame) {
    Controller top = rendering.levelsUpToSettings().getLast().controller();
    Instant since =
        blame
            .map(one -> Instant.ofEpochSecond(one.changes().getLast().commit().getCommitTime()))
            .orElse(fault.rollBack() ? Instant.MIN : now.minus(Blame.RECENT));
    return context
        .lastChangeWithoutHistory(top)
        .filter(since::isBefore)
        .map(at -> Text.of("trace.settings-lost", top.shown(), at))
        .orElse(Text.EMPTY);
  }

  private Optional<Blame> blame(FieldHistory history, Shown shown, List<FaultyFields.Field> fields)
      throws IOException {
    if (!fault.rollBack()) {
      return Blame.ofValues(history, shown.rendering(), fields, this::isRecent);
    }
    List<ObjectField> kept =
        shown.fields().stream()
            .filter(field -> !fields.contains(field))
            .map(FaultyFields.Field::field)
            .toList();
    return Blame.ofRelease(history, fields, kept);
  }

  private boolean isRecent(FieldHistory.Change change) {
    Instant since = now.minus(Blame.RECENT);
    return Instant.ofEpochSecond(change.commit().getCommitTime()).isAfter(since)
        || syncOf(change)
            .filter(one -> one.before().isPresent() && one.sync().ended().isAfter(since))
            .isPresent();
  }

  /** Absent for a commit in the source of a parent, which the application's history lacks. */
  private Optional<FaultySync> syncOf(FieldHistory.Change change) {
    Branch branch = change.branch();
    return control.sources().stream()
        .filter(source -> source.deployer().equals(control.chain().getFirst()))
        .filter(_ -> !change.isOfParent())
        .filter(source ->
            context.revisions().branch(source.url(), source.branch()).equals(Optional.of(branch)))
        .findFirst()
        .flatMap(source ->
            branch
                .repository()
                .work(_ -> FaultySync.bringing(source, branch.copy(), change.commit())));
  }

  /** Somebody has changed the cluster, or the rendering is not the controller's. */
  private GitFinding notInGit(RenderedState head) {
    return fault.fields().stream()
        .map(FaultyFields.Field::field)
        .filter(field -> !head.manifests().value(field).isEmpty())
        .filter(_ -> fault.changedAt().isEmpty() || fault.isGoodIn(head))
        .findFirst()
        .map(field ->
            GitFinding.corrected(
                Text.of("trace.other-rendered", field.shown(), head.manifests().shown(field)),
                TraceFault.GitFix.NONE))
        .orElseGet(() -> GitFinding.nothing(Text.of("trace.not-reproduced", fault.object())));
  }
}
