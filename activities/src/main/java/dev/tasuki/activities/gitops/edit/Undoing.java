package dev.tasuki.activities.gitops.edit;

import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.gitops.compare.Branch;
import dev.tasuki.activities.gitops.compare.FieldHistory;
import dev.tasuki.activities.gitops.compare.RenderedState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eclipse.jgit.diff.DiffEntry;
import org.eclipse.jgit.diff.Edit;
import org.eclipse.jgit.diff.RenameDetector;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * The pieces that lead from the head of a branch back to its state before some faulty commits, in
 * the files that the application reads.
 *
 * @param all also those that undo later commits
 * @param ofCommits those that touch a line which a faulty commit added or removed
 */
public record Undoing(List<Piece> all, List<Piece> ofCommits, UnchangedValues unchanged) {
  private static final int MOST_FILES = 300;

  public Undoing {
    all = List.copyOf(all);
    ofCommits = List.copyOf(ofCommits);
  }

  /** The changes are those of one branch, the latest first. */
  public static Undoing of(RenderedState head, List<FieldHistory.Change> changes)
      throws IOException {
    Branch branch = changes.getFirst().branch();
    RenderedState good = changes.getLast().before();
    RevCommit earlier = good.state().commit(branch);
    Predicate<String> read =
        file -> Stream.of(head, good).anyMatch(one -> one.readerOf(branch, file).isPresent());
    Set<String> touched = new HashSet<>();
    Set<String> lines = new HashSet<>();
    for (FieldHistory.Change change : changes) {
      for (DiffEntry file : files(branch, change.before(), change.after(), _ -> true)) {
        touched.addAll(List.of(file.getOldPath(), file.getNewPath()));
        TextItems before =
            TextItems.of(text(change.before(), branch, file.getOldPath()).orElse(""));
        TextItems after = TextItems.of(text(change.after(), branch, file.getNewPath()).orElse(""));
        for (Edit edit : before.differences(after)) {
          (before.between(edit.getBeginA(), edit.getEndA())
                  + "\n"
                  + after.between(edit.getBeginB(), edit.getEndB()))
              .lines()
              .forEach(line -> lines.add(line.strip()));
        }
      }
    }
    touched.remove(DiffEntry.DEV_NULL);
    lines.remove("");
    List<Piece> all = new ArrayList<>();
    List<Piece> ofCommits = new ArrayList<>();
    List<DiffEntry> files = new ArrayList<>(files(branch, good, head, read));
    Predicate<DiffEntry> isTouched =
        file -> touched.contains(file.getOldPath()) || touched.contains(file.getNewPath());
    files.sort(Comparator.comparing(file -> !isTouched.test(file)));
    for (DiffEntry file : files.subList(0, Math.min(files.size(), MOST_FILES))) {
      for (Piece piece : pieces(file, branch, good, head, earlier)) {
        all.add(piece);
        String both = piece.removed() + "\n" + piece.text().orElse("");
        if (isTouched.test(file) && both.lines().map(String::strip).anyMatch(lines::contains)) {
          ofCommits.add(piece);
        }
      }
    }
    SourceTree now = head.state().tree(branch);
    List<String> gone =
        files.stream()
            .map(DiffEntry::getOldPath)
            .filter(file ->
                !file.equals(DiffEntry.DEV_NULL) && now.kind(file) == SourceTree.Kind.MISSING)
            .toList();
    return new Undoing(all, ofCommits, new UnchangedValues(now, good.state().tree(branch), gone));
  }

  private static List<Piece> pieces(
      DiffEntry file, Branch branch, RenderedState good, RenderedState head, RevCommit earlier) {
    boolean added = file.getChangeType() == DiffEntry.ChangeType.ADD;
    boolean deleted = file.getChangeType() == DiffEntry.ChangeType.DELETE;
    String path = RepositoryCopy.path(file);
    String oldPath = added ? path : file.getOldPath();
    Optional<String> now = text(head, branch, path);
    Optional<String> old = text(good, branch, oldPath);
    // Links, archives and large files are not edited.
    return (now.isEmpty() && !deleted) || (old.isEmpty() && !added)
        ? List.of()
        : FilePieces.of(path, now, earlier.name() + ":" + oldPath, old);
  }

  /** A file that was moved is compared with what it was at its old place. */
  private static List<DiffEntry> files(
      Branch branch, RenderedState from, RenderedState to, Predicate<String> wanted)
      throws IOException {
    RenameDetector moves = new RenameDetector(branch.copy().git());
    moves.setRenameScore(50);
    moves.addAll(
        branch
            .copy()
            .changes(from.state().commit(branch).getTree(), to.state().commit(branch).getTree())
            .stream()
            .filter(file -> wanted.test(RepositoryCopy.path(file)))
            .toList());
    return moves.compute();
  }

  private static Optional<String> text(RenderedState rendering, Branch branch, String file) {
    return rendering.state().tree(branch).text(file);
  }
}
