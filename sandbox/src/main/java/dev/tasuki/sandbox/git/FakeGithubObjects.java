package dev.tasuki.sandbox.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheEditor;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * The Git database in GitHub's REST API.
 *
 * @param byApp GitHub signs the commit of an App, unless it names an author or a committer
 */
record FakeGithubObjects(HostedProject project, ForgeCall call, boolean byApp) {
  /** Creates one of the {@code blobs}, {@code trees}, {@code commits} or {@code refs}. */
  Response create(String kind) throws IOException {
    JsonNode fields = call.body();
    try (ObjectInserter inserter = project.commits().git().newObjectInserter()) {
      String id =
          switch (kind) {
            case "blobs" -> inserter.insert(Constants.OBJ_BLOB, content(fields)).name();
            case "trees" -> tree(fields, inserter);
            case "commits" -> commit(fields);
            default -> reference(fields);
          };
      inserter.flush();
      return Response.json(
          201,
          kind.equals("refs")
              ? Map.of("ref", fields.path("ref"), "object", Map.of("sha", id))
              : Map.of("sha", id));
    }
  }

  private static byte[] content(JsonNode blob) {
    String content = blob.path("content").asText();
    return blob.path("encoding").asText().equals("base64")
        ? Base64.getDecoder().decode(content)
        : content.getBytes(UTF_8);
  }

  private String tree(JsonNode fields, ObjectInserter inserter) throws IOException {
    DirCache files;
    try (ObjectReader reader = project.commits().git().newObjectReader()) {
      files =
          fields.has("base_tree")
              ? DirCache.read(reader, known(fields.path("base_tree")))
              : DirCache.newInCore();
    }
    DirCacheEditor editor = files.editor();
    for (JsonNode entry : fields.path("tree")) {
      String mode = entry.path("mode").asText();
      ForgeCall.check(
          mode.matches("100644|100755|040000|160000|120000"), 422, "Must supply a valid tree.mode");
      ForgeCall.check(entry.has("sha"), 422, "Must supply either tree.sha or tree.content.");
      String path = entry.path("path").asText();
      editor.add(
          entry.path("sha").isNull()
              ? new DirCacheEditor.DeletePath(path)
              : put(path, mode, known(entry.path("sha"))));
    }
    editor.finish();
    return files.writeTree(inserter).name();
  }

  private static DirCacheEditor.PathEdit put(String path, String mode, ObjectId content) {
    return new DirCacheEditor.PathEdit(path) {
      @Override
      public void apply(DirCacheEntry entry) {
        entry.setFileMode(FileMode.fromBits(Integer.parseInt(mode, 8)));
        entry.setObjectId(content);
      }
    };
  }

  private String commit(JsonNode fields) throws IOException {
    String commit =
        project
            .commits()
            .write(
                known(fields.path("tree")),
                fields.path("parents").valueStream().map(JsonNode::asText).toList(),
                fields.at("/author/name").asText(FakeGitServer.USER),
                fields.path("message").asText().stripTrailing());
    return byApp && !fields.has("author") && !fields.has("committer")
        ? project.commits().signed(commit)
        : commit;
  }

  private String reference(JsonNode fields) throws IOException {
    String reference = fields.path("ref").asText();
    String branch = Repository.shortenRefName(reference);
    RevCommit commit = project.commits().git().parseCommit(known(fields.path("sha")));
    ForgeCall.check(project.commits().tip(branch).isEmpty(), 422, "Reference already exists");
    new FakeGithubRules(project)
        .againstBranch(branch, commit)
        .ifPresent(violation -> ForgeCall.check(false, 422, FakeGithubRules.violated(violation)));
    project.commits().point(reference, commit.name());
    call.effect("create", "branches", project, branch);
    return commit.name();
  }

  private ObjectId known(JsonNode hash) throws IOException {
    ForgeCall.check(
        ObjectId.isId(hash.asText())
            && project.commits().git().getObjectDatabase().has(ObjectId.fromString(hash.asText())),
        422,
        "Object does not exist");
    return ObjectId.fromString(hash.asText());
  }
}
