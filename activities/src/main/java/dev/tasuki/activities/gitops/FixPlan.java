package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.FixCommits;
import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.gitops.compare.Branch;
import dev.tasuki.activities.gitops.compare.FaultDigests;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedApplication;
import dev.tasuki.activities.gitops.compare.RenderedObjects;
import dev.tasuki.activities.gitops.compare.RenderedState;
import dev.tasuki.activities.gitops.edit.SmallestEdit;
import dev.tasuki.activities.gitops.edit.Undoing;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.catalogue.gitops.FaultyValue;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Works out the edit that corrects a fault at the heads of the branches.
 *
 * @param faulty a rendering that has the fault
 * @param blame absent if no commit is to blame; then the values that the diagnosis wants are set
 */
record FixPlan(
    RenderedApplication application,
    RenderedState faulty,
    List<FaultyFields.Field> fields,
    Optional<Blame> blame) {
  private static final int MOST_FAULTS = 20;

  /**
   * The fix, or why there is none.
   *
   * @param pinned says that the application follows no branch; empty if it does
   */
  GitFinding at(RenderedState head, Text pinned) throws NotRendered, IOException {
    List<FaultyValue> faults = faults();
    List<FaultyValue> left = head.still(faults);
    if (left.size() < faults.size()) {
      Branch branch =
          blame.map(one -> one.named().branch()).orElseGet(() -> faulty.branches().getFirst());
      String commit = ShortHash.of(head.state().commit(branch).name());
      // Whoever has changed a part of the faulty fields may have corrected the fault.
      return left.isEmpty()
          ? GitFinding.corrected(
              Text.of("trace.corrected", branch.name(), commit), TraceFault.GitFix.without(faults))
          : none(
              Text.of(
                  "trace.partly-corrected",
                  branch.name(),
                  commit,
                  BlameText.some(left.stream().map(fault -> ObjectField.of(fault).shown()))));
    }
    try {
      return blame.isPresent() ? restore(blame.get(), head) : set(head, pinned);
    } catch (SmallestEdit.TooManyTries e) {
      return none(Text.of("trace.too-many-tries"));
    }
  }

  GitFinding none(Text why) {
    return GitFinding.nothing(why, TraceFault.GitFix.without(faults()));
  }

  private GitFinding restore(Blame blamed, RenderedState head) throws NotRendered, IOException {
    Branch branch = blamed.named().branch();
    if (FixCommits.isFix(branch.copy(), blamed.named().commit())) {
      return none(Text.of("trace.own-fix"));
    }
    if (blamed.wanted().isEmpty()
        || blamed.changes().stream().anyMatch(change -> !change.branch().equals(branch))) {
      return none(
          blamed.changes().size() > 1
              ? Text.of(
                  "trace.several-commits",
                  fields.getFirst().field().object(),
                  BlameText.commits(blamed.changes().reversed()))
              : Text.of("trace.never-good"));
    }
    SmallestEdit search = new SmallestEdit(application, head, branch, blamed.wantedIn(head));
    Optional<SmallestEdit.Found> edit = restoring(search, blamed, head);
    if (edit.isEmpty()) {
      return none(Text.of("trace.no-edit", blamed.wanted().keySet().iterator().next().shown()));
    }
    List<ObjectField> harmed =
        edit.get().side().stream()
            .filter(field ->
                edit.get().takesOthersAlong(blamed.wanted().size())
                    || blamed.isHarmed(field, head, edit.get().after()))
            .toList();
    return harmed.isEmpty()
        ? new FixProposal(this, head, search).of(edit.get())
        : none(
            Text.of(
                "trace.changes-others",
                BlameText.some(
                    harmed.stream().map(field -> (field.object() + " " + field.shown()).strip()))));
  }

  private Optional<SmallestEdit.Found> restoring(
      SmallestEdit search, Blame blamed, RenderedState head) throws NotRendered, IOException {
    Undoing undoing = Undoing.of(head, blamed.changes());
    Optional<SmallestEdit.Found> edit = search.restoring(undoing, blamed.good());
    Map<ObjectField, String> marks =
        edit.map(one -> RolloutMarks.leftBy(blamed, one.after().manifests())).orElse(Map.of());
    if (marks.isEmpty()) {
      return edit;
    }
    Map<ObjectField, String> all = new LinkedHashMap<>(blamed.wantedIn(head));
    all.putAll(marks);
    return new SmallestEdit(application, head, blamed.named().branch(), all)
        .restoring(undoing, blamed.good())
        .or(() -> edit);
  }

  private GitFinding set(RenderedState head, Text pinned) throws NotRendered, IOException {
    FaultyFields.Field field = fields.getFirst();
    if (fields.size() == 1 && !field.wanted().isEmpty()) {
      if (!head.manifests().value(field.field()).isEmpty()
          && !head.manifests().isPlain(field.field())) {
        return none(Text.of("trace.may-be-secret", field.field().shown()));
      }
      for (Branch branch : head.branches()) {
        SmallestEdit search =
            new SmallestEdit(application, head, branch, Map.of(field.field(), field.wanted()));
        Optional<SmallestEdit.Found> edit = search.writing();
        if (edit.isPresent()) {
          return new FixProposal(this, head, search).of(edit.get());
        }
      }
    }
    Optional<Text> setting = DeployerSettings.thatMake(application, head, field.field());
    // A rollback also brings the earlier settings of an Application back, but a new value has no
    // other place to go.
    if (setting.isPresent() && !field.wanted().isEmpty()) {
      return GitFinding.notInGit(setting.get());
    }
    return none(
        setting.orElseGet(() ->
            !pinned.isEmpty()
                ? pinned
                : field.wanted().isEmpty()
                    ? Text.of("trace.no-commit", field.field().object())
                    : Text.of("trace.no-place", field.field().shown(), field.field().object())));
  }

  /** None if it is not known which of several fields is at fault. */
  List<FaultyValue> faults() {
    Map<ObjectField, String> wanted = blame.map(one -> one.wantedIn(faulty)).orElse(Map.of());
    if (wanted.isEmpty() && FaultyFields.areGuesses(fields)) {
      return List.of();
    }
    Stream<ObjectField> named =
        wanted.isEmpty()
            ? fields.stream().map(FaultyFields.Field::field)
            : wanted.keySet().stream()
                .filter(field -> !faulty.manifests().value(field).equals(wanted.get(field)));
    List<RenderedObjects> earlier =
        blame.filter(_ -> !wanted.isEmpty()).map(Blame::since).orElse(List.of());
    String namespace = fields.getFirst().field().namespace();
    return named
        .flatMap(field ->
            FaultDigests.of(field, wanted, faulty.manifests(), earlier, namespace).stream())
        .distinct()
        .limit(MOST_FAULTS)
        .toList();
  }
}
