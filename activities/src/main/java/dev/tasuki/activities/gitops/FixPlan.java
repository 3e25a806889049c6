package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.FixCommits;
import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.gitops.compare.Branch;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedApplication;
import dev.tasuki.activities.gitops.compare.RenderedState;
import dev.tasuki.activities.gitops.edit.SmallestEdit;
import dev.tasuki.activities.gitops.edit.Undoing;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.catalogue.gitops.FaultyValue;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.Collection;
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

  GitFinding at(RenderedState head) throws NotRendered, IOException {
    List<FaultyValue> faults = faults();
    // Whoever has changed a part of the faulty fields may have corrected the fault.
    if (head.still(faults).size() < faults.size()) {
      Branch branch =
          blame.map(one -> one.named().branch()).orElseGet(() -> faulty.branches().getFirst());
      return GitFinding.corrected(
          Text.of(
              "trace.corrected", branch.name(), ShortHash.of(head.state().commit(branch).name())),
          TraceFault.GitFix.without(faults));
    }
    try {
      return blame.isPresent() ? restore(blame.get(), head) : set(head);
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
    SmallestEdit search = new SmallestEdit(application, head, branch, blamed.wanted());
    Optional<SmallestEdit.Found> edit =
        search.restoring(
            Undoing.of(head, blamed.changes()), blamed.changes().getLast().before().manifests());
    return edit.isEmpty()
        ? none(Text.of("trace.no-edit", blamed.wanted().keySet().iterator().next().shown()))
        : new FixProposal(this, head, search).of(edit.get());
  }

  private GitFinding set(RenderedState head) throws NotRendered, IOException {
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
    return none(
        DeployerSettings.thatMake(application, head, field.field())
            .orElseGet(
                () ->
                    field.wanted().isEmpty()
                        ? Text.of("trace.no-commit", field.field().object())
                        : Text.of(
                            "trace.no-place", field.field().shown(), field.field().object())));
  }

  /** None if it is not known which of several fields is at fault. */
  List<FaultyValue> faults() {
    if (blame.filter(one -> !one.wanted().isEmpty()).isEmpty()
        && fields.size() > 1
        && fields.stream().allMatch(one -> one.wanted().isEmpty() && one.earlier().isEmpty())) {
      return List.of();
    }
    Collection<ObjectField> named =
        blame
            .<Collection<ObjectField>>map(one -> one.wanted().keySet())
            .filter(wanted -> !wanted.isEmpty())
            .orElseGet(() -> fields.stream().map(FaultyFields.Field::field).toList());
    return named.stream()
        .limit(MOST_FAULTS)
        .map(
            field ->
                new FaultyValue(
                    field.namespace().isEmpty()
                        ? fields.getFirst().field().namespace()
                        : field.namespace(),
                    field.object(),
                    field.path(),
                    Stream.concat(
                            Stream.of(faulty.manifests().value(field)),
                            blame.stream()
                                .filter(one -> !one.wanted().isEmpty())
                                .flatMap(one -> one.badValues(field).stream()))
                        .map(field::digest)
                        .distinct()
                        .toList()))
        .toList();
  }
}
