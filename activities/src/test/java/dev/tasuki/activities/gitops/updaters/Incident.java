package dev.tasuki.activities.gitops.updaters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.edit.SourceNode;
import dev.tasuki.values.yaml.edit.SourceParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheBuilder;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.internal.storage.dfs.DfsRepositoryDescription;
import org.eclipse.jgit.internal.storage.dfs.InMemoryRepository;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;

/** A repository and a cluster in which a fix takes the API back from 1.5.0 to 1.4.1. */
final class Incident {
  static final String API = "ghcr.io/acme/api";

  private final Map<String, String> files = new TreeMap<>();
  private final List<JsonNode> cluster = new ArrayList<>();
  private final List<JsonNode> deployers = new ArrayList<>();
  private final List<EditedLine> lines = new ArrayList<>();
  private List<String> authors = List.of("Developer <dev@example.com>", "Release the API");
  private List<String> bad = List.of("1.5.0");
  private String good = "1.4.1";
  private String name = API;
  private String declared = "";
  private boolean mayList = true;

  Incident file(String path, String text) {
    files.put(path, text);
    return this;
  }

  /** A file whose line the fix changes. */
  Incident fixing(String path, int line, String text) {
    lines.add(new EditedLine(path, line));
    return file(path, text);
  }

  Incident live(String yaml) {
    cluster.addAll(objects(yaml));
    return this;
  }

  Incident deployer(String yaml) {
    deployers.addAll(objects(yaml));
    return this;
  }

  Incident by(String... authorsAndSubjects) {
    authors = List.of(authorsAndSubjects);
    return this;
  }

  Incident of(String imageOrChart) {
    name = imageOrChart;
    return this;
  }

  Incident versions(String goodVersion, String... badVersions) {
    good = goodVersion;
    bad = List.of(badVersions);
    return this;
  }

  Incident declaring(String folder) {
    declared = folder;
    return this;
  }

  Incident withoutRightToList() {
    mayList = false;
    return this;
  }

  Updaters.Found find() {
    return find(tree());
  }

  Updaters.Found find(SourceTree tree) {
    return Updaters.find(
        new BadRelease(name, bad, good, lines, authors, deployers),
        tree,
        path -> path.startsWith(declared),
        kind ->
            Optional.of(cluster.stream().filter(o -> o.path("kind").asText().equals(kind)).toList())
                .filter(_ -> mayList));
  }

  /** The new text of the only file that changes. A second application must change nothing. */
  String edited(String path) {
    Updaters.Found found = find();
    Map<String, String> texts = Updaters.apply(found.exclusions(), tree());
    assertThat(texts).as(found.note().english()).containsOnlyKeys(path);
    SourceTree after =
        tree().with(Map.of(path, Optional.of(Objects.requireNonNull(texts.get(path)))));
    assertThat(Updaters.apply(found.exclusions(), after)).isEmpty();
    assertThat(found.note().english()).contains("also excludes", path).doesNotContain("Warning");
    return Objects.requireNonNull(texts.get(path));
  }

  /** The note, which must be a warning in place of an edit. */
  String warning() {
    Updaters.Found found = find();
    assertThat(found.exclusions()).isEmpty();
    assertThat(found.note().english()).startsWith("Warning: ");
    assertThat(found.note().in(Locale.JAPANESE)).startsWith("警告: ");
    return found.note().english();
  }

  void isLeftAlone() {
    assertThat(find()).isEqualTo(new Updaters.Found(List.of(), Text.EMPTY));
  }

  SourceTree tree() {
    InMemoryRepository git = new InMemoryRepository(new DfsRepositoryDescription("deploy"));
    try (ObjectInserter inserter = git.newObjectInserter()) {
      DirCache index = DirCache.newInCore();
      DirCacheBuilder builder = index.builder();
      for (Map.Entry<String, String> file : files.entrySet()) {
        DirCacheEntry entry = new DirCacheEntry(file.getKey());
        entry.setFileMode(FileMode.REGULAR_FILE);
        entry.setObjectId(inserter.insert(Constants.OBJ_BLOB, file.getValue().getBytes(UTF_8)));
        builder.add(entry);
      }
      builder.finish();
      ObjectId root = index.writeTree(inserter);
      inserter.flush();
      return new SourceTree(git, root);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<JsonNode> objects(String yaml) {
    return SourceParser.documents(yaml).orElseThrow().stream().map(SourceNode::data).toList();
  }

  /** As an editor on Windows saves it. */
  static String onWindows(String text) {
    return "\uFEFF" + text.replace("\n", "\r\n");
  }
}
