package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.NewTree;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.TreeEdits;
import dev.tasuki.activities.git.YamlValue;
import dev.tasuki.activities.git.YamlValues;
import dev.tasuki.activities.gitops.compare.Branch;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedState;
import dev.tasuki.activities.gitops.edit.Piece;
import dev.tasuki.activities.gitops.edit.SmallestEdit;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.updaters.Updaters;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.catalogue.git.Splice;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.configuration.systems.DeclaredRepository;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes the input of {@code git.commit} of an edit, and says what a responder should know of it.
 */
record FixProposal(FixPlan plan, RenderedState head, SmallestEdit search) {
  private static final int MOST_SPLICES = 30;

  GitFinding of(SmallestEdit.Found smallest) throws NotRendered, IOException {
    Branch branch = smallest.branch();
    SourceTree tree = head.state().tree(branch);
    Controller reader = reader(smallest);
    Controller nearest = plan.application().nearest();
    Optional<SmallestEdit.Found> deployable =
        FluxChartVersion.isNeeded(nearest)
                && smallest.files().stream()
                    .anyMatch(file -> head.levels().getFirst().reads(branch, file))
            ? FluxChartVersion.raised(nearest, smallest, tree, search)
            : Optional.of(smallest);
    if (deployable.isEmpty()) {
      return plan.none(Text.of("trace.needs-version", places(smallest)));
    }
    SmallestEdit.Found edit = deployable.get();
    DeclaredRepository declared = branch.repository().declared();
    for (String file : edit.files()) {
      if (!declared.allows(file)) {
        return plan.none(
            Text.of("git.undeclared-path", OutsideText.line(file, 200), declared.name()));
      }
    }
    if (edit.pieces().size() > MOST_SPLICES) {
      return plan.none(Text.of("trace.too-large", places(edit)));
    }
    Updaters.Found updaters =
        plan.blame()
            .map(blame -> BadVersions.updaters(plan.application(), blame, head, edit))
            .orElseGet(() -> new Updaters.Found(List.of(), Text.EMPTY));
    List<Text> notes = new ArrayList<>(List.of(Text.of("trace.edits", places(edit))));
    if (plan.blame().isPresent()) {
      notes.addAll(ofCommit(plan.blame().get(), edit));
    }
    notes.add(updaters.note());
    return GitFinding.fix(
        Text.join(" ", notes.stream().filter(note -> !note.isEmpty()).toList()),
        fix(edit, smallest.pieces().getFirst(), updaters.exclusions()),
        reader);
  }

  /** Of several, the topmost has to deploy first. */
  private Controller reader(SmallestEdit.Found edit) {
    List<Controller> readers =
        edit.files().stream()
            .flatMap(file ->
                head
                    .readerOf(edit.branch(), file)
                    .or(() -> edit.after().readerOf(edit.branch(), file))
                    .stream())
            .toList();
    return plan.application().chain().reversed().stream()
        .filter(readers::contains)
        .findFirst()
        .orElse(plan.application().nearest());
  }

  private List<Text> ofCommit(Blame blame, SmallestEdit.Found edit) throws IOException {
    List<Text> notes = new ArrayList<>();
    List<ObjectField> kept =
        blame.kept().stream()
            .filter(one -> head.manifests().value(one).equals(edit.after().manifests().value(one)))
            .toList();
    if (!kept.isEmpty()) {
      notes.add(Text.of("trace.kept", BlameText.some(kept.stream().map(ObjectField::shown))));
    }
    Branch branch = edit.branch();
    if (blame.merged().isPresent()
        && !branch.name().equals(head.state().revisions().defaultBranch(branch.repository()))) {
      notes.add(Text.of("trace.other-branch", branch.name()));
    }
    RepositoryCopy copy = branch.copy();
    if (edit.files().stream().anyMatch(file -> file.matches("(.*/)?templates/.*"))
        && new TreeEdits(copy).revert(head.state().commit(edit.branch()), blame.named().commit())
            instanceof NewTree.Made reverted) {
      SourceTree whole = new SourceTree(copy.git(), reverted.tree());
      SourceTree part = edit.after().state().tree(edit.branch());
      if (!whole.differing(part).isEmpty() && search.isFixedBy(whole)) {
        notes.add(Text.of("trace.whole-revert", ShortHash.of(blame.named().commit().name())));
      }
    }
    return notes;
  }

  private TraceFault.GitFix fix(SmallestEdit.Found edit, Piece first, List<Exclusion> exclusions) {
    Branch branch = edit.branch();
    String field =
        YamlValues.of(head.state().tree(branch).text(first.file()).orElse("")).stream()
            .filter(
                one -> one.start() <= first.splice().end() && first.splice().start() < one.end())
            .map(YamlValue::address)
            .findFirst()
            .orElse("");
    boolean sets = plan.blame().isEmpty();
    // A responder may confirm another value, so the splice takes it from "to".
    List<Splice> splices =
        edit.pieces().stream()
            .map(piece ->
                sets && piece.equals(first)
                    ? Splice.writing(
                        first.file(), (int) first.splice().start(), (int) first.splice().end(), "")
                    : piece.splice())
            .toList();
    return new TraceFault.GitFix(
        branch.repository().declared().name(),
        branch.name(),
        plan.blame().map(blame -> blame.named().commit().name()).orElse(""),
        first.file(),
        // It only describes the splices, and git.commit takes no altered value.
        OutsideText.line(Masks.over(field), 800).equals(field) ? field : "",
        sets ? first.removed() : "",
        sets ? first.splice().word() : "",
        plan.blame().map(FixProposal::subject).orElse(""),
        head.state().commit(branch).name(),
        splices,
        exclusions,
        plan.faults());
  }

  private static String subject(Blame blame) {
    ObjectField field = blame.wanted().keySet().iterator().next();
    return OutsideText.line(
        blame.wanted().size() == 1
            ? "Restore %s of %s".formatted(field.shown(), field.object())
            : "Restore %d fields of %s".formatted(blame.wanted().size(), field.object()),
        100);
  }

  private Text places(SmallestEdit.Found edit) {
    SourceTree tree = head.state().tree(edit.branch());
    return BlameText.some(
        edit.pieces().stream().map(piece -> piece.file() + ":" + piece.line(tree)));
  }
}
