package dev.tasuki.activities.gitops.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.gitops.render.program.ChartArchives;
import dev.tasuki.values.message.Text;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheBuilder;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.internal.storage.dfs.DfsRepositoryDescription;
import org.eclipse.jgit.internal.storage.dfs.InMemoryRepository;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.Repository;

/**
 * The repositories, charts and cluster of one case in the tables beside this class.
 *
 * <p>A case has a {@code deployer} and the {@code files} of its repository, where {@code {link: …}}
 * is a link and {@code {submodule: true}} a submodule. It may have further {@code repositories} by
 * address and revision, the files of {@code charts} by address and version, and the objects of the
 * {@code cluster}.
 */
record Layout(JsonNode table) implements Repositories, ClusterFacts, ChartArchives {
  static final String URL = "https://git.example.com/shop/deploy.git";

  Recipe recipe(Renderer renderer) throws NotRendered {
    return renderer.recipe(table.path("deployer"), this, this, this);
  }

  @Override
  public SourceTree at(String url, String revision) throws NotRendered {
    JsonNode files = table.path("repositories").path(url + " " + revision);
    if (files.isMissingNode() && !url.equals(URL)) {
      throw new NotRendered(Text.literal(url + " is not declared"));
    }
    return tree(files.isMissingNode() ? table.path("files") : files);
  }

  @Override
  public JsonNode get(String kind, String namespace, String name) {
    assertThat(kind).isNotEqualTo("Secret");
    for (JsonNode object : table.path("cluster")) {
      if (object.path("kind").asText().equals(kind)
          && object.at("/metadata/namespace").asText().equals(namespace)
          && object.at("/metadata/name").asText().equals(name)) {
        return object;
      }
    }
    return MissingNode.getInstance();
  }

  @Override
  public String kubernetesVersion() {
    return "v1.34.2-eks-113cf36";
  }

  @Override
  public List<String> apiVersions() {
    return List.of("v1", "monitoring.coreos.com/v1");
  }

  @Override
  public byte[] fetch(String repositoryUrl, String name, String version) throws NotRendered {
    JsonNode files = table.path("charts").path(repositoryUrl + "/" + name + " " + version);
    if (files.isMissingNode()) {
      throw new NotRendered(Text.literal(name + " " + version + " is not in " + repositoryUrl));
    }
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(archive))) {
      for (Map.Entry<String, JsonNode> file : files.properties()) {
        byte[] content = file.getValue().asText().getBytes(UTF_8);
        TarArchiveEntry entry = new TarArchiveEntry(name + "/" + file.getKey());
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return archive.toByteArray();
  }

  private static SourceTree tree(JsonNode files) {
    Repository git = new InMemoryRepository(new DfsRepositoryDescription());
    DirCache index = DirCache.newInCore();
    DirCacheBuilder entries = index.builder();
    try (ObjectInserter inserter = git.newObjectInserter()) {
      for (Map.Entry<String, JsonNode> file : files.properties()) {
        JsonNode value = file.getValue();
        DirCacheEntry entry = new DirCacheEntry(file.getKey());
        FileMode special = value.has("link") ? FileMode.SYMLINK : FileMode.GITLINK;
        entry.setFileMode(value.isTextual() ? FileMode.REGULAR_FILE : special);
        String content = value.isTextual() ? value.asText() : value.path("link").asText();
        entry.setObjectId(inserter.insert(Constants.OBJ_BLOB, content.getBytes(UTF_8)));
        entries.add(entry);
      }
      entries.finish();
      ObjectId root = index.writeTree(inserter);
      inserter.flush();
      return new SourceTree(git, root);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
