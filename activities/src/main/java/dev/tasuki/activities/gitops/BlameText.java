package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.FixCommits;
import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.git.pull.CommitLinks;
import dev.tasuki.activities.gitops.compare.FieldHistory;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedDifference;
import dev.tasuki.activities.gitops.compare.RenderedObjects;
import dev.tasuki.activities.gitops.compare.RenderedState;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jgit.revwalk.RevCommit;

/** Says which commit brought a fault. */
final class BlameText {
  private static final int LISTED = 3;
  private static final int QUOTED = 2;

  private BlameText() {}

  static Text origin(Blame blame, List<ObjectField> fields, Optional<FaultySync> sync) {
    FieldHistory.Change change = blame.named();
    RenderedDifference difference =
        new RenderedDifference(change.before().manifests(), change.after().manifests(), fields);
    List<Text> parts = new ArrayList<>();
    parts.add(
        Text.of(
            change.commit().getParentCount() > 1 ? "trace.merge-changed" : "trace.commit-changed",
            named(change.commit()),
            Text.join(
                "; ",
                ShortList.ofTexts(fields.stream().map(difference::change).toList(), QUOTED))));
    if (change.isOfParent()) {
      parts.add(inDefinition(change));
    }
    blame.merged().ifPresent(commit -> parts.add(Text.of("trace.within-merge", named(commit))));
    CommitLinks.pullRequest(change.branch().repository(), change.commit().name())
        .ifPresent(url -> parts.add(Text.of("trace.pull-request", url)));
    sync.ifPresent(one -> parts.add(Text.of("trace.synced", one.sync().ended())));
    List<FieldHistory.Change> others = new ArrayList<>(blame.changes().reversed());
    others.remove(change);
    if (!others.isEmpty()) {
      parts.add(Text.of("trace.other-commits", commits(others)));
    }
    return Text.join(" ", parts);
  }

  /** What the parent passes on, such as a tag to follow or a value. */
  private static Text inDefinition(FieldHistory.Change change) {
    RenderedState.Level before = change.before().levels().getFirst();
    RenderedDifference definition =
        RenderedDifference.raw(
            new RenderedObjects(List.of(before.definition())),
            new RenderedObjects(List.of(change.after().levels().getFirst().definition())));
    return Text.of(
        "trace.in-definition",
        before.controller().shown(),
        Text.join(
            "; ",
            ShortList.ofTexts(definition.fields().stream().map(definition::change).toList(), 1)));
  }

  static Text commits(List<FieldHistory.Change> changes) {
    return Text.join(
        "; ", ShortList.ofTexts(changes.stream().map(one -> named(one.commit())).toList(), LISTED));
  }

  static Text some(Stream<String> names) {
    return Text.join(
        ", ",
        ShortList.ofTexts(
            names.distinct().map(name -> Text.literal(OutsideText.line(name, 200))).toList(),
            LISTED));
  }

  private static Text named(RevCommit commit) {
    return Text.of(
        "trace.commit",
        ShortHash.of(commit.name()),
        OutsideText.line(Masks.overLog(commit.getAuthorIdent().getName()), 60),
        FixCommits.subject(commit));
  }
}
