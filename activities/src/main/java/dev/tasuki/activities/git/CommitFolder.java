package dev.tasuki.activities.git;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.FolderPacker;
import dev.tasuki.values.yaml.PackedFolder;
import dev.tasuki.values.yaml.PackedFolder.Kind;
import java.io.IOException;
import java.util.Optional;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.treewalk.TreeWalk;

/**
 * The folder of a commit that a runbook carries.
 *
 * @param commit its full id
 */
public record CommitFolder(String commit, PackedFolder content) {
  /** A few trees that name each other many times unfold to billions of empty folders. */
  private static final int MOST_FOLDERS = 10 * FolderPacker.MOST_FILES;

  /**
   * Reads it from the server.
   *
   * @param revision a commit's full id, a branch or a tag; it may be outside text
   * @param path "." for the whole repository
   */
  public static CommitFolder read(RepositoryCopy copy, String revision, String path)
      throws IOException {
    String project = copy.declared().project();
    RevCommit commit =
        find(copy, revision)
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.TARGET_NOT_FOUND,
                    Text.of("carried.no-commit", project, OutsideText.line(revision, 200))));
    try {
      return new CommitFolder(commit.name(), pack(copy.git(), tree(copy.git(), commit, path)));
    } catch (RunbookException e) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("carried.of-commit", path, project, commit.name(), e.text()),
          e);
    }
  }

  private static Optional<RevCommit> find(RepositoryCopy copy, String revision) throws IOException {
    if (revision.matches(ScriptFolder.COMMIT_ID)) {
      return copy.fetchCommit(revision);
    }
    Optional<RevCommit> head = copy.find(revision);
    return head.isPresent() ? head : copy.reference(Constants.R_TAGS + revision);
  }

  private static ObjectId tree(Repository git, RevCommit commit, String path) throws IOException {
    if (path.equals(".")) {
      return commit.getTree();
    }
    try (TreeWalk found = TreeWalk.forPath(git, path, commit.getTree())) {
      if (found == null || !found.isSubtree()) {
        throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("carried.no-folder"));
      }
      return found.getObjectId(0);
    }
  }

  private static PackedFolder pack(Repository git, ObjectId tree) throws IOException {
    FolderPacker packer = new FolderPacker();
    try (TreeWalk walk = new TreeWalk(git)) {
      walk.addTree(tree);
      int folders = 0;
      while (walk.next()) {
        ObjectId id = walk.getObjectId(0);
        Kind kind = Kind.ofGitMode(walk.getRawMode(0));
        if (walk.isSubtree() && ++folders <= MOST_FOLDERS) {
          walk.enterSubtree();
        } else if (!packer.add(walk.getPathString(), kind, most -> content(git.open(id), most))) {
          break;
        }
      }
    }
    return packer.packed();
  }

  private static Optional<byte[]> content(ObjectLoader file, int most) throws IOException {
    return file.getSize() > most ? Optional.empty() : Optional.of(file.getBytes(most));
  }
}
