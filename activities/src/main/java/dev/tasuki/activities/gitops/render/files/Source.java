package dev.tasuki.activities.gitops.render.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Layers.Layer;
import dev.tasuki.values.message.Text;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** One state of a repository. Whatever is asked of it is noted as an input of the rendering. */
public final class Source {
  public static final int LARGEST_FILE = 16 << 20;
  private static final int MOST_LINKS = 40;

  private final Layers layers;

  /** Each look-up in Git reads all folders from the root down. */
  private final Map<String, Kind> kinds = new ConcurrentHashMap<>();

  /** Which files a controller leaves out of its copy of a repository. */
  @FunctionalInterface
  public interface Filter {
    Filter NONE = (_, _) -> false;

    boolean hides(String path, Kind kind) throws NotRendered;
  }

  Source(SourceTree tree, Consumer<String> inputs, Filter filter) {
    this(List.of(new Layer(tree, inputs, filter, "", "")));
  }

  private Source(List<Layer> layers) {
    this.layers = new Layers(layers);
  }

  public static Source empty() {
    return new Source(List.of());
  }

  /** Of a whole repository. */
  public Source without(Filter hidden) {
    Layer whole = layers.all().getFirst();
    return new Source(whole.tree(), whole.inputs(), hidden);
  }

  /** The same with a file or folder of a whole repository copied over it. */
  public Source with(Source repository, String from, String to) {
    Layer whole = repository.layers.all().getFirst();
    List<Layer> all = new ArrayList<>(layers.all());
    all.add(new Layer(whole.tree(), whole.inputs(), whole.filter(), from, to));
    return new Source(all);
  }

  /** The path without links. Only the links on the way become inputs. */
  public String real(String path) throws NotRendered {
    Deque<String> ahead = new ArrayDeque<>(TreePaths.segments(path));
    String reached = "";
    int links = 0;
    while (!ahead.isEmpty()) {
      String next = TreePaths.join(reached, ahead.removeFirst());
      Kind kind = seen(next);
      if (kind == Kind.SUBMODULE) {
        throw WhyNot.of(Text.of("render.submodule", next));
      }
      if (kind != Kind.LINK) {
        reached = next;
        continue;
      }
      layers.note(next);
      String target = new String(content(next), UTF_8);
      if (++links > MOST_LINKS || target.startsWith("/")) {
        throw WhyNot.of(Text.of("render.outside", next));
      }
      TreePaths.segments(target).reversed().forEach(ahead::addFirst);
    }
    return reached;
  }

  /** What a path leads to. A folder does not become an input, but the files read in it do. */
  public Kind kind(String path) throws NotRendered {
    String real = real(path);
    Kind kind = seen(real);
    if (kind != Kind.FOLDER) {
      layers.note(real);
    }
    return kind;
  }

  /** Makes an input of what a path leads to. */
  public void note(String path) throws NotRendered {
    layers.note(real(path));
  }

  /** The files, links and submodules at or below a path that has no links. */
  public SortedMap<String, Kind> files(String real) throws NotRendered {
    layers.note(real);
    SortedMap<String, Kind> files = layers.files(real);
    kinds.putAll(files);
    return files;
  }

  public byte[] bytes(String path) throws NotRendered {
    if (kind(path) != Kind.FILE) {
      throw WhyNot.of(Text.of("render.missing", path));
    }
    return content(real(path));
  }

  /** The first document of a YAML or JSON file; a missing node if there is no such file. */
  public JsonNode document(String path) throws NotRendered {
    return kind(path) == Kind.FILE
        ? KubernetesYaml.document(KubernetesYaml.decoded(bytes(path)), path)
        : MissingNode.getInstance();
  }

  String fingerprint(String real) {
    return layers.fingerprint(real);
  }

  /** Notes no input, so any thread may call it. */
  byte[] content(String real) throws NotRendered {
    return layers
        .bytes(real, LARGEST_FILE)
        .orElseThrow(() -> WhyNot.of(Text.of("render.too-large", real)));
  }

  private Kind seen(String real) throws NotRendered {
    Kind kind = kinds.get(real);
    if (kind == null) {
      kind = layers.kind(real);
      kinds.put(real, kind);
    }
    return kind;
  }
}
