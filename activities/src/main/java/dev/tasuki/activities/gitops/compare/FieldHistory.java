package dev.tasuki.activities.gitops.compare;

import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.util.RawParseUtils;

/**
 * The commits at which some rendered fields changed, from one state backwards. The commits of
 * several branches are taken in the order of their times, and each branch by its first parents.
 * Each commit is rendered with the settings that it had, as far as the cluster has kept them.
 */
public final class FieldHistory {
  /** After so many commits that changed an input but not the fields, it takes growing strides. */
  private static final int ONE_BY_ONE = 6;

  private static final int MOST_BROKEN = 5;

  private final List<ObjectField> fields;
  private final Instant since;

  /** Those that are still behind the position, the latest first. */
  private final List<SettingsChange> settings;

  /** A state is rendered with the first of these settings that can render it. */
  private List<RenderedApplication> applications;

  /** The sync at whose commits the steps end. */
  private Optional<SettingsChange.Sync> floor;

  private List<Branch> branches;
  private Text doubt = Text.EMPTY;

  /** Each state is the one before it with one commit taken back. */
  private final List<Step> steps = new ArrayList<>();

  private final Set<Branch> exhausted = new HashSet<>();
  private int position;
  private RenderedState current;

  private record Step(GitState state, Optional<Branch> moved) {}

  /** One commit, and the renderings on both sides of it. */
  public record Change(Branch branch, RevCommit commit, RenderedState before, RenderedState after) {
    /** Whether the commit changed how a parent defines the application. */
    public boolean isOfParent() {
      return before.levels().size() > 1
          && !before
              .levels()
              .getFirst()
              .definition()
              .equals(after.levels().getFirst().definition());
    }

    public boolean changes(ObjectField field) {
      return !field
          .digest(before.manifests().value(field))
          .equals(field.digest(after.manifests().value(field)));
    }
  }

  /** More history is fetched only while the commits are later than {@code since}. */
  public FieldHistory(
      RenderedApplication application,
      RenderedState start,
      List<ObjectField> fields,
      Instant since) {
    this.applications = List.of(application);
    this.settings = SettingsChange.behind(start, since);
    this.floor = settings.stream().findFirst().map(SettingsChange::after);
    this.fields = List.copyOf(fields);
    this.branches = start.branches();
    this.since = since;
    this.current = start;
    steps.add(new Step(start.state(), Optional.empty()));
  }

  /** The next earlier change; absent if the fields have been as they are since their beginning. */
  public Optional<Change> next() throws IOException {
    int other = firstDifferent();
    if (other < 0) {
      return !settings.isEmpty() && passesSettings(settings.getFirst()) ? next() : Optional.empty();
    }
    GitState first = steps.get(other).state();
    Branch branch = steps.get(other).moved().orElseThrow();
    RevCommit commit = steps.get(other - 1).state().commit(branch);
    RenderedState after = valid(other - 1).orElse(current);
    // A commit that could not be rendered may have brought the value, which the next one showed.
    for (int broken = 0; broken < MOST_BROKEN && other >= 0; broken++) {
      Optional<RenderedState> before = valid(other);
      if (before.isPresent()) {
        position = other;
        current = before.get();
        return values(current).equals(values(after))
            ? next()
            : Optional.of(new Change(branch, commit, current, after));
      }
      other = nextRelevant(other);
    }
    try {
      var _ = applications.getFirst().at(first);
    } catch (NotRendered e) {
      if (Instant.ofEpochSecond(commit.getCommitTime()).isAfter(since)) {
        doubt = Text.of("trace.past-unrendered", ShortHash.of(commit.name()), e.why());
      }
    }
    return Optional.empty();
  }

  /** What the commits that were returned do not explain; empty for nothing. */
  public Text doubt() {
    return doubt;
  }

  /** Goes on behind a change of the settings, unless that may itself have changed the fields. */
  private boolean passesSettings(SettingsChange change) throws IOException {
    RenderedApplication later = applications.getFirst();
    GitState reached = steps.getLast().state();
    String shown = change.application().shown();
    RenderedState then;
    try {
      then = change.renderBefore(reached, later.context());
    } catch (NotRendered e) {
      doubt = Text.of("trace.settings-unrendered", shown, change.names(), e.why());
      return false;
    }
    if (!hasObjects(then)) {
      return false;
    }
    if (values(then).equals(values(current))) {
      return goOnWithEarlierSettings(then);
    }
    // The fields changed between the two syncs. A commit did it if either settings show that.
    boolean searched = floor.equals(Optional.of(change.before()));
    Optional<RenderedState> sooner = later.ifValid(then.state()).filter(this::hasObjects);
    if (!searched && sooner.map(this::values).equals(Optional.of(values(then)))) {
      return goOn(List.of(later), reached, Optional.of(change.before()));
    }
    GitState both = then.state();
    for (Branch branch : branches) {
      both = both.with(branch, reached.commit(branch));
    }
    Optional<RenderedState> longer = later.asIn(then).ifValid(both).filter(this::hasObjects);
    if (longer.map(this::values).equals(Optional.of(values(current)))) {
      return goOnWithEarlierSettings(longer.orElseThrow());
    }
    doubt = Text.of("trace.by-settings", shown, change.names());
    // The settings follow a commit, such as one that moves a folder.
    return !searched
        && sooner.isEmpty()
        && goOn(List.of(later, later.asIn(then)), reached, Optional.of(change.before()));
  }

  private boolean goOnWithEarlierSettings(RenderedState from) {
    settings.removeFirst();
    current = from;
    branches = from.branches();
    return goOn(
        List.of(applications.getFirst().asIn(from)),
        from.state(),
        settings.stream().findFirst().map(SettingsChange::after));
  }

  private boolean goOn(
      List<RenderedApplication> with, GitState from, Optional<SettingsChange.Sync> until) {
    applications = with;
    floor = until;
    position = 0;
    exhausted.clear();
    steps.clear();
    steps.add(new Step(from, Optional.empty()));
    return true;
  }

  /** For a merge, the commit that made the change on the merged branch. */
  public Optional<RevCommit> within(Change merge) throws IOException {
    RepositoryCopy copy = merge.branch().copy();
    RenderedApplication application = applications.getFirst().asIn(merge.after());
    Optional<RevCommit> merged =
        merge.commit().getParentCount() == 2
            ? copy.commit(merge.commit().getParent(1).name())
            : Optional.empty();
    Optional<RenderedState> side =
        merged.flatMap(tip -> application.ifValid(merge.after().state().with(merge.branch(), tip)));
    if (side.isEmpty()) {
      return Optional.empty();
    }
    List<ObjectField> changed = fields.stream().filter(merge::changes).toList();
    FieldHistory inner = new FieldHistory(application, side.get(), changed, Instant.MAX);
    inner.exhausted.addAll(inner.branches);
    inner.exhausted.remove(merge.branch());
    Optional<Change> found =
        inner.values(side.get()).equals(inner.values(merge.after()))
            ? inner.next()
            : Optional.empty();
    if (found.isEmpty()
        || copy.contains(merge.before().state().commit(merge.branch()), found.get().commit())) {
      return Optional.empty();
    }
    return Optional.of(inner.within(found.get()).orElse(found.get().commit()));
  }

  /** The first step behind the position at which the fields differ; -1 for none. */
  private int firstDifferent() throws IOException {
    int same = position;
    for (int tried = 0; tried < ONE_BY_ONE; tried++) {
      int next = nextRelevant(same);
      if (next < 0 || differs(next)) {
        return next;
      }
      same = next;
      current = valid(next).orElseThrow();
    }
    int different = -1;
    for (int stride = Math.max(1, same - position); different < 0; stride *= 2) {
      int next = reach(same, same + stride);
      if (next == same) {
        return -1;
      }
      if (differs(next)) {
        different = next;
      } else {
        same = next;
      }
    }
    while (different - same > 1) {
      int middle = (same + different) / 2;
      if (differs(middle)) {
        different = middle;
      } else {
        same = middle;
      }
    }
    return different;
  }

  /** The next step that changes an input of the current rendering; -1 for none. */
  private int nextRelevant(int from) throws IOException {
    Map<Branch, List<String>> prints = new HashMap<>();
    branches.forEach(one -> prints.put(one, fingerprints(steps.get(from).state(), one)));
    for (int next = from + 1; reach(next - 1, next) == next; next++) {
      Branch moved = steps.get(next).moved().orElseThrow();
      if (!fingerprints(steps.get(next).state(), moved).equals(prints.get(moved))) {
        return next;
      }
    }
    return -1;
  }

  private List<String> fingerprints(GitState state, Branch branch) {
    return current.paths(branch).stream().map(state.tree(branch)::fingerprint).toList();
  }

  private boolean differs(int step) {
    return !valid(step).map(this::values).equals(Optional.of(values(current)));
  }

  private Optional<RenderedState> valid(int step) {
    return applications.stream()
        .flatMap(one -> one.ifValid(steps.get(step).state()).filter(this::hasObjects).stream())
        .findFirst();
  }

  /** A state without the object is one before its beginning. */
  private boolean hasObjects(RenderedState rendering) {
    return fields.stream().allMatch(rendering.manifests()::has);
  }

  /** An amount that is written in another unit is the same. */
  private List<String> values(RenderedState rendering) {
    return fields.stream().map(field -> field.digest(rendering.manifests().value(field))).toList();
  }

  /** The wanted step, or else the last one that there is. It fetches only if that is known. */
  private int reach(int known, int wanted) throws IOException {
    while (steps.size() <= wanted) {
      GitState last = steps.getLast().state();
      Optional<Branch> newest =
          branches.stream()
              .filter(one -> !exhausted.contains(one))
              .max(Comparator.comparingInt(one -> last.commit(one).getCommitTime()));
      if (newest.isEmpty()) {
        break;
      }
      Branch branch = newest.get();
      Optional<RevCommit> parent = branch.copy().parent(last.commit(branch));
      if (floor.isPresent() && floor.get().includes(branch, last.commit(branch))) {
        exhausted.add(branch);
      } else if (parent.isPresent()) {
        steps.add(new Step(last.with(branch, parent.get()), newest));
      } else if (steps.size() - 1 > known) {
        break;
      } else if (!deepen(branch, last.commit(branch))) {
        exhausted.add(branch);
      }
    }
    return Math.min(wanted, steps.size() - 1);
  }

  private boolean deepen(Branch branch, RevCommit oldest) {
    boolean first =
        !RawParseUtils.decode(oldest.getRawBuffer()).matches("(?s)tree \\w+\nparent .*");
    return !first
        && Instant.ofEpochSecond(oldest.getCommitTime()).isAfter(since)
        && branch.repository().work(_ -> branch.copy().deepen(branch.name()));
  }
}
