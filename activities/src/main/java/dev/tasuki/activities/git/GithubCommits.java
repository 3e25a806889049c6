package dev.tasuki.activities.git;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.eclipse.jgit.diff.DiffEntry;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Makes a prepared commit again through GitHub's API. GitHub signs the commit of an App that names
 * neither author nor committer. Only the last request creates anything that can be seen.
 */
record GithubCommits(GithubRepository repository, RepositoryCopy copy, Attempt attempt) {
  /** Creates the branch unless it exists, and returns the hash of its commit. */
  String publish(String branch, RevCommit prepared) throws IOException {
    try {
      String commit = commit(prepared);
      attempt.sending();
      var _ = post("/git/refs", Map.of("ref", Constants.R_HEADS + branch, "sha", commit));
      return commit;
    } catch (SystemFailure e) {
      throw copy.refusal(branch, ObjectId.zeroId(), e.reason().orElseThrow(() -> e));
    }
  }

  private String commit(RevCommit prepared) throws IOException {
    RevCommit parent = copy.parent(prepared).orElseThrow();
    List<ObjectNode> entries = new ArrayList<>();
    for (DiffEntry change : copy.changes(parent.getTree(), prepared.getTree())) {
      entries.add(entry(change));
    }
    String tree =
        post("/git/trees", Map.of("base_tree", parent.getTree().name(), "tree", entries))
            .id("/sha");
    if (!tree.equals(prepared.getTree().name())) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("github-app.other-tree", repository.name()));
    }
    return post(
            "/git/commits",
            Map.of(
                "message",
                prepared.getFullMessage(),
                "tree",
                tree,
                "parents",
                List.of(parent.name())))
        .id("/sha");
  }

  /** An entry without an object deletes its path. */
  private ObjectNode entry(DiffEntry change) throws IOException {
    boolean deleted = change.getChangeType() == DiffEntry.ChangeType.DELETE;
    FileMode mode = deleted ? change.getOldMode() : change.getNewMode();
    ObjectNode entry =
        Json.mapper()
            .createObjectNode()
            .put("path", RepositoryCopy.path(change))
            .put("mode", mode.toString())
            .put("type", Constants.typeString(mode.getObjectType()));
    if (deleted) {
      return entry.putNull("sha");
    }
    ObjectId id = change.getNewId().toObjectId();
    return entry.put("sha", mode.equals(FileMode.GITLINK) ? id.name() : blob(id));
  }

  private String blob(ObjectId id) throws IOException {
    String content = Base64.getEncoder().encodeToString(copy.git().open(id).getBytes());
    return post("/git/blobs", Map.of("content", content, "encoding", "base64")).id("/sha");
  }

  private SystemAnswer post(String path, Map<String, ?> body) {
    return repository.request("POST", path).json(body).change(attempt);
  }
}
