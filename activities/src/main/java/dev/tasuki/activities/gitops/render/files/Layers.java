package dev.tasuki.activities.gitops.render.files;

import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.SourcePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Files and folders of repositories, laid over each other. Usually it is one whole repository. */
record Layers(List<Layer> all) {
  Layers {
    all = List.copyOf(all);
  }

  /** What a repository has at {@code from} stands at {@code to}. */
  record Layer(
      SourceTree tree, Consumer<String> inputs, Source.Filter filter, String from, String to) {
    private boolean holds(String path) {
      return SourcePath.covers(to, path);
    }

    private boolean meets(String path) {
      return holds(path) || SourcePath.covers(path, to);
    }

    /** The part of the repository that stands at or below a path. */
    private String origin(String path) {
      return holds(path) ? joined(from, TreePaths.below(to, path)) : from;
    }

    private static String joined(String folder, String rest) {
      return folder.isEmpty() || rest.isEmpty() ? folder + rest : folder + "/" + rest;
    }
  }

  void note(String path) {
    meeting(path).forEach(layer -> layer.inputs().accept(layer.origin(path)));
  }

  Kind kind(String path) throws NotRendered {
    for (Layer layer : meeting(path).reversed()) {
      Kind kind = layer.holds(path) ? layer.tree().kind(layer.origin(path)) : Kind.FOLDER;
      if (kind != Kind.MISSING && !layer.filter().hides(layer.origin(path), kind)) {
        return kind;
      }
    }
    return Kind.MISSING;
  }

  SortedMap<String, Kind> files(String path) throws NotRendered {
    SortedMap<String, Kind> files = new TreeMap<>();
    for (Layer layer : meeting(path)) {
      for (Map.Entry<String, Kind> file : layer.tree().files(layer.origin(path)).entrySet()) {
        if (!layer.filter().hides(file.getKey(), file.getValue())) {
          String rest = TreePaths.below(layer.from(), file.getKey());
          files.put(Layer.joined(layer.to(), rest), file.getValue());
        }
      }
    }
    return files;
  }

  String fingerprint(String path) {
    return meeting(path).stream()
        .map(layer -> layer.to() + "\0" + layer.tree().fingerprint(layer.origin(path)))
        .collect(Collectors.joining("\0"));
  }

  /** Absent if it is no file, or larger. */
  Optional<byte[]> bytes(String path, int most) {
    List<Layer> holding = all.reversed().stream().filter(layer -> layer.holds(path)).toList();
    return holding.stream()
        .filter(
            layer -> holding.size() == 1 || layer.tree().kind(layer.origin(path)) != Kind.MISSING)
        .findFirst()
        .flatMap(layer -> layer.tree().bytes(layer.origin(path), most));
  }

  private List<Layer> meeting(String path) {
    return all.stream().filter(layer -> layer.meets(path)).toList();
  }
}
