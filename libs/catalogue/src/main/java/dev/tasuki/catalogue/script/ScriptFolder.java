package dev.tasuki.catalogue.script;

import com.google.common.base.Strings;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import java.util.Map;
import java.util.Optional;

/**
 * The folder in which a script starts. Authors write {@code folder} at the top of a runbook, and
 * loading the runbook gives this input to its scripts. It never holds an expression, so the worker
 * compares all of it with the signed definition.
 */
@TypeName("script.Folder")
public record ScriptFolder(
    @Describe(value = "The folder, as the runbook names it.", example = "stacks/network")
        @Preset(".")
        @Bounds(min = "1", max = "" + ScriptFolder.LONGEST_PATH)
        String path,
    @Describe(value = "How many files a folder beside the runbook has.", example = "12")
        @Preset("0")
        @Bounds(min = "0", max = "2000")
        long files,
    @Describe(value = "The digest of those files.", example = "sha256:07db8351")
        @Preset("")
        @Bounds(max = "71")
        String digest,
    @Describe(value = "The repository, unless it lies beside the runbook.", example = "infra")
        @Preset("")
        @Bounds(max = "63")
        String repository,
    @Describe(value = "The commit, branch or tag there.", example = "main")
        @Preset("")
        @Bounds(max = "200")
        String commit,
    @Describe(value = "The parameter that names it instead.", example = "commit")
        @Preset("")
        @Bounds(max = "100")
        String parameter) {
  /** The input, and the key of a runbook. */
  public static final String KEY = "folder";

  public static final int LONGEST_PATH = 200;

  /** The pattern of a commit's full id. */
  public static final String COMMIT_ID = "[0-9a-f]{40}";

  /** A definition holds only the fields of its form. */
  public ScriptFolder {
    digest = Strings.nullToEmpty(digest);
    repository = Strings.nullToEmpty(repository);
    commit = Strings.nullToEmpty(commit);
    parameter = Strings.nullToEmpty(parameter);
  }

  /** The folder among the inputs of a script, as they are written or as they run. */
  public static Optional<ScriptFolder> among(Map<String, ?> with) {
    return with.get(KEY) instanceof Map<?, ?> folder
        ? Optional.of(
            new ScriptFolder(
                text(folder, "path"),
                folder.get("files") instanceof Number files ? files.longValue() : 0,
                text(folder, "digest"),
                text(folder, "repository"),
                text(folder, "commit"),
                text(folder, "parameter")))
        : Optional.empty();
  }

  private static String text(Map<?, ?> folder, String key) {
    return folder.get(key) instanceof String text ? text : "";
  }

  /** Whether the runbook alone decides its content, rather than a branch or a requester. */
  public boolean pinned() {
    return repository.isEmpty() || commit.matches(COMMIT_ID);
  }

  /** What the digest of a script covers of it. That binds the content only if it is pinned. */
  public String content() {
    return repository.isEmpty() ? digest : commit + ":" + path;
  }

  public Text inWords() {
    String shown = VisibleText.of(path);
    if (repository.isEmpty()) {
      return Text.of("asked.script.folder", shown, files, digest);
    }
    return parameter.isEmpty()
        ? Text.of("asked.script.folder.at", shown, repository, VisibleText.of(commit))
        : Text.of("asked.script.folder.chosen", shown, repository, parameter);
  }
}
