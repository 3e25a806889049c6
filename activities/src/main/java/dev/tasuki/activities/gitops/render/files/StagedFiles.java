package dev.tasuki.activities.gitops.render.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files that a program is given. Nothing is read or written until it runs. */
public final class StagedFiles {
  static final int MOST_FILES = 20_000;
  private static final long MOST_BYTES = 128 << 20;

  private final SortedMap<String, Content> files = new TreeMap<>();
  private final SortedMap<String, String> links = new TreeMap<>();

  /** With the names of the files, these tell one checkout from another. */
  private final SortedMap<String, String> fingerprints = new TreeMap<>();

  @FunctionalInterface
  private interface Content {
    byte[] read() throws NotRendered;
  }

  public StagedFiles copy() {
    StagedFiles copy = new StagedFiles();
    copy.files.putAll(files);
    copy.links.putAll(links);
    copy.fingerprints.putAll(fingerprints);
    return copy;
  }

  /**
   * Adds a file or a folder of a repository, and what its links lead to.
   *
   * @param root the folder of the checkout that stands for the root of that repository
   */
  public void add(String root, Source source, String path) throws NotRendered {
    Deque<String> ahead = new ArrayDeque<>(List.of(path));
    while (!ahead.isEmpty()) {
      String real = reach(root, source, ahead.removeFirst());
      if (fingerprints.putIfAbsent(root + "/" + real, source.fingerprint(real)) != null) {
        continue;
      }
      for (Map.Entry<String, Kind> file : source.files(real).entrySet()) {
        String name = file.getKey();
        if (file.getValue() == Kind.FILE) {
          put(root + "/" + name, () -> source.content(name));
        } else {
          ahead.add(name);
        }
      }
    }
  }

  /** Adds only the links on the way to a path, and returns the path without them. */
  public String reach(String root, Source source, String path) throws NotRendered {
    String reached = "";
    for (String segment : TreePaths.segments(path)) {
      String next = TreePaths.join(reached, segment);
      reached = source.real(next);
      if (!reached.equals(next)) {
        link(root + "/" + next, root + "/" + reached);
      }
    }
    return reached;
  }

  /** Adds or replaces one file. */
  public void write(String path, byte[] content) throws NotRendered {
    links.remove(path);
    put(path, () -> content);
    fingerprints.put("\0" + path, Hashing.sha256().hashBytes(content).toString());
  }

  /** Writes JSON, which the programs read as YAML. */
  public void write(String path, JsonNode content) throws NotRendered {
    write(path, KubernetesYaml.written(content).getBytes(UTF_8));
  }

  public void write(String path, List<JsonNode> objects) throws NotRendered {
    StringBuilder documents = new StringBuilder();
    objects.forEach(
        one -> documents.append("---\n").append(KubernetesYaml.written(one)).append('\n'));
    write(path, documents.toString().getBytes(UTF_8));
  }

  public void link(String path, String target) throws NotRendered {
    links.put(checked(path), TreePaths.from(TreePaths.parent(path), checked(target)));
  }

  /** Of the files, without links. */
  public List<String> paths() {
    return List.copyOf(files.keySet());
  }

  public byte[] read(String path) throws NotRendered {
    return Objects.requireNonNull(files.get(path)).read();
  }

  public void remove(String path) {
    files.remove(path);
    links.remove(path);
  }

  String digest() {
    Hasher digest = Hashing.sha256().newHasher();
    files.keySet().forEach(path -> digest.putString(path + "\0", UTF_8));
    for (Map<String, String> entries : List.of(links, fingerprints)) {
      entries.forEach((path, value) -> digest.putString("\0" + path + "\0" + value, UTF_8));
    }
    return digest.hash().toString();
  }

  /** All folders are made before the first link, so nothing is ever written through one. */
  void writeTo(Path folder) throws IOException, NotRendered {
    long size = 0;
    for (Map.Entry<String, Content> file : files.entrySet()) {
      byte[] content = file.getValue().read();
      size += content.length;
      if (size > MOST_BYTES) {
        throw tooMuch();
      }
      Files.createDirectories(folder.resolve(TreePaths.parent(file.getKey())));
      Files.write(folder.resolve(file.getKey()), content, StandardOpenOption.CREATE_NEW);
    }
    for (String link : links.keySet()) {
      Files.createDirectories(folder.resolve(TreePaths.parent(link)));
    }
    for (Map.Entry<String, String> link : links.entrySet()) {
      Files.createSymbolicLink(folder.resolve(link.getKey()), Path.of(link.getValue()));
    }
  }

  private void put(String path, Content content) throws NotRendered {
    files.put(checked(path), content);
  }

  private String checked(String path) throws NotRendered {
    if (files.size() + links.size() >= MOST_FILES) {
      throw tooMuch();
    }
    if (!(TreePaths.join("", path) + "/").equals(path.endsWith("/") ? path : path + "/")) {
      throw WhyNot.of(Text.of("render.outside", path));
    }
    return path;
  }

  private static NotRendered tooMuch() {
    return new NotRendered(Text.of("render.too-much", MOST_FILES, MOST_BYTES >> 20));
  }
}
