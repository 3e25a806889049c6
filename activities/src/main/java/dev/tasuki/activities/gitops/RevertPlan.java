package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.FixCommits;
import dev.tasuki.activities.git.MaskedFile;
import dev.tasuki.activities.git.NewTree;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.git.TreeEdits;
import dev.tasuki.activities.git.YamlValue;
import dev.tasuki.activities.git.pull.CommitLinks;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.jgit.diff.DiffEntry;
import org.eclipse.jgit.revwalk.RevCommit;

/** Names a faulty commit, and works out whether it can be reverted. */
record RevertPlan(
    FaultyFields fault,
    RemoteRepository repository,
    RepositoryCopy copy,
    CommitSearch.Suspect suspect) {
  private static final int LISTED = 3;
  private static final int QUOTED = 2;

  /**
   * Whether the value before the commit lies where the diagnosis wants it. Reverting a raised limit
   * would do harm.
   */
  boolean helps() {
    return fault.fields().stream()
        .filter(field -> field.isAmount() && !field.wanted().isEmpty())
        .allMatch(
            field ->
                !suspect.values().isEmpty()
                    && suspect.values().stream()
                        .allMatch(
                            change ->
                                change.before().isEmpty()
                                    || direction(field, change.valueBefore())
                                        == direction(field, field.wanted())));
  }

  private static int direction(FaultyFields.Field field, String value) {
    return Double.compare(ApiFields.quantity(value), ApiFields.quantity(field.faulty()));
  }

  GitFinding of(GitSource source, String base, RevCommit head, RevCommit deployed)
      throws IOException {
    Optional<FaultySync> sync = FaultySync.bringing(source, copy, commit());
    return plan(base, head, deployed).blaming(origin(sync), sync);
  }

  private GitFinding plan(String base, RevCommit head, RevCommit deployed) throws IOException {
    if (FixCommits.isFix(copy, commit())) {
      return GitFinding.nothing(Text.of("trace.own-fix"));
    }
    Optional<ChangedValues.Changed> first = suspect.values().stream().findFirst();
    TraceFault.GitFix fix =
        new TraceFault.GitFix(
            repository.declared().name(),
            base,
            commit().name(),
            first.map(ChangedValues.Changed::file).orElse(""),
            first.map(one -> one.place().address()).orElse(""),
            "",
            "");
    for (String file : first.map(one -> List.of(one.file())).orElse(suspect.commit().files())) {
      if (!repository.declared().allows(file)) {
        return GitFinding.nothing(
            Text.of(
                "git.undeclared-path", OutsideText.line(file, 200), repository.declared().name()));
      }
    }
    if (FaultInGit.isIn(copy, deployed, fix) && !FaultInGit.isIn(copy, head, fix)) {
      return new GitFinding(
          GitFinding.Way.CORRECTED,
          Text.EMPTY,
          Text.of("trace.corrected", base, ShortHash.of(head.name())),
          fix,
          Optional.empty());
    }
    return switch (new TreeEdits(copy).revert(head, commit())) {
      case NewTree.Stuck stuck -> GitFinding.nothing(stuck.why());
      case NewTree.Made made when made.tree().equals(head.getTree()) ->
          new GitFinding(
              GitFinding.Way.CORRECTED,
              Text.EMPTY,
              Text.of("trace.corrected", base, ShortHash.of(head.name())),
              fix,
              Optional.empty());
      case NewTree.Made _ ->
          new GitFinding(GitFinding.Way.FIX, Text.EMPTY, others(), fix, Optional.empty());
    };
  }

  private RevCommit commit() {
    return suspect.commit().commit();
  }

  private Text origin(Optional<FaultySync> sync) throws IOException {
    Text named = named(copy, commit());
    List<Text> parts = new ArrayList<>();
    if (suspect.values().isEmpty()) {
      parts.add(Text.of("trace.by-time", named, fault.object(), some(suspect.commit().files())));
    } else {
      ChangedValues.Changed first = suspect.values().getFirst();
      parts.add(
          Text.of(
              "trace.changed",
              named,
              Text.join("; ", changes()),
              OutsideText.line(first.file(), 200),
              first.place().line()));
    }
    CommitLinks.pullRequest(repository, commit().name())
        .ifPresent(url -> parts.add(Text.of("trace.pull-request", url)));
    sync.ifPresent(one -> parts.add(Text.of("trace.synced", one.sync().ended())));
    return Text.join(" ", parts);
  }

  /** Of a merge, the author and the subject are those of what it merged. */
  static Text named(RepositoryCopy copy, RevCommit commit) throws IOException {
    RevCommit written =
        commit.getParentCount() == 2
            ? copy.commit(commit.getParent(1).name()).orElse(commit)
            : commit;
    return Text.of(
        "trace.commit",
        ShortHash.of(commit.name()),
        OutsideText.line(Masks.overLog(written.getAuthorIdent().getName()), 60),
        FixCommits.subject(written));
  }

  private List<Text> changes() throws IOException {
    List<Text> changes = new ArrayList<>();
    for (ChangedValues.Changed change : suspect.values()) {
      changes.add(changes.size() <= QUOTED ? shown(change) : Text.literal(field(change)));
    }
    return ShortList.ofTexts(changes, QUOTED);
  }

  private Text shown(ChangedValues.Changed change) throws IOException {
    // Omit multi-line values: once truncated, the old and new ones would look the same.
    if (change.valueBefore().strip().contains("\n") || change.valueAfter().strip().contains("\n")) {
      return Text.literal(field(change));
    }
    return Text.of(
        "trace.from-to",
        field(change),
        shown(copy.parent(commit()).orElseThrow(), change.fileBefore(), change.before()),
        shown(commit(), change.file(), change.after()));
  }

  private Text shown(RevCommit in, String file, Optional<YamlValue> value) throws IOException {
    return value.isEmpty()
        ? Text.of("template.nothing")
        : Text.literal(MaskedFile.read(copy, in.getTree(), file).shown(value.get()));
  }

  private static String field(ChangedValues.Changed change) {
    return OutsideText.line(
        change.place().dotted().replaceFirst("^spec\\.template\\.spec\\.", ""), 120);
  }

  /** What the commit changed besides the faulty fields. */
  private Text others() throws IOException {
    List<String> reverted = new ArrayList<>();
    suspect.commit().values().stream()
        .filter(
            change ->
                !suspect.values().contains(change) && repository.declared().allows(change.file()))
        .forEach(change -> reverted.add((change.place().object() + " " + field(change)).strip()));
    Set<String> explained =
        suspect.commit().values().stream()
            .map(ChangedValues.Changed::file)
            .collect(Collectors.toSet());
    List<String> left = new ArrayList<>();
    for (DiffEntry change :
        copy.changes(copy.parent(commit()).orElseThrow().getTree(), commit().getTree())) {
      String file = RepositoryCopy.path(change);
      if (!repository.declared().allows(file)) {
        left.add(file);
      } else if (!explained.contains(file)
          && !(suspect.values().isEmpty() && suspect.commit().files().contains(file))) {
        reverted.add(file);
      }
    }
    reverted.addAll(suspect.commit().objectsAddedOrRemoved());
    List<Text> parts = new ArrayList<>();
    if (!reverted.isEmpty()) {
      parts.add(Text.of("trace.also-reverted", some(reverted)));
    }
    if (!left.isEmpty()) {
      parts.add(Text.of("trace.not-reverted", some(left)));
    }
    return Text.join(" ", parts);
  }

  private static Text some(List<String> names) {
    return Text.join(
        ", ",
        ShortList.ofTexts(
            names.stream()
                .distinct()
                .map(name -> Text.literal(OutsideText.line(name, 120)))
                .toList(),
            LISTED));
  }
}
