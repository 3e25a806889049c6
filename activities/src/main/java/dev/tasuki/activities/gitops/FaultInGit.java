package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.NewTree;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.TreeEdits;
import dev.tasuki.activities.git.YamlValue;
import dev.tasuki.activities.git.YamlValues;
import dev.tasuki.catalogue.gitops.TraceFault;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.revwalk.RevCommit;

/** Whether a commit still has the fault of a fix that names only a commit or a value in a file. */
final class FaultInGit {
  private FaultInGit() {}

  /**
   * Any other value counts as a correction. Where it cannot be told, the fault is taken to be
   * there.
   */
  static boolean isIn(RepositoryCopy copy, RevCommit commit, TraceFault.GitFix fix)
      throws IOException {
    if (fix.revert().isEmpty()) {
      List<String> values = values(copy, commit, fix);
      return values.isEmpty() || values.contains(fix.from());
    }
    Optional<RevCommit> faulty = copy.commit(fix.revert());
    if (faulty.isEmpty()) {
      return true;
    }
    if (new TreeEdits(copy).revert(commit, faulty.get()) instanceof NewTree.Made made
        && made.tree().equals(commit.getTree())) {
      return false;
    }
    List<String> values = fix.file().isEmpty() ? List.of() : values(copy, commit, fix);
    // A value that is missing may have moved to another file.
    return values.isEmpty() || values.equals(values(copy, faulty.get(), fix));
  }

  private static List<String> values(RepositoryCopy copy, RevCommit commit, TraceFault.GitFix fix)
      throws IOException {
    return YamlValues.of(copy.text(commit.getTree(), fix.file()).orElse("")).stream()
        .filter(one -> one.address().equals(fix.field()))
        .map(YamlValue::value)
        .toList();
  }
}
