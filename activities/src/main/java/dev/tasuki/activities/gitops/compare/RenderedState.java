package dev.tasuki.activities.gitops.compare;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.render.SourcePath;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.catalogue.gitops.FaultyValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an application and its parents render from one state of the repositories.
 *
 * @param levels the application itself first
 */
public record RenderedState(GitState state, List<Level> levels) {
  public RenderedState {
    levels = List.copyOf(levels);
  }

  /**
   * The part of one controller.
   *
   * @param definition its own object, as its parent has rendered it
   * @param paths the files and folders of each branch that it may read
   */
  public record Level(
      Controller controller,
      JsonNode definition,
      RenderedObjects manifests,
      Map<Branch, List<SourcePath>> paths) {
    public boolean reads(Branch branch, String file) {
      return paths.getOrDefault(branch, List.of()).stream().anyMatch(input -> input.covers(file));
    }
  }

  public RenderedObjects manifests() {
    return levels.getFirst().manifests();
  }

  /**
   * Up to the controller whose settings come from the cluster. An ApplicationSet that reads nothing
   * from Git is left out, because the history of its Application shows what it did.
   */
  public List<Level> levelsUpToSettings() {
    Level top = levels.getLast();
    return top.controller().deploys() || !top.paths().isEmpty()
        ? levels
        : levels.subList(0, levels.size() - 1);
  }

  public List<Branch> branches() {
    return levels.stream().flatMap(level -> level.paths().keySet().stream()).distinct().toList();
  }

  public List<String> paths(Branch branch) {
    return levels.stream()
        .flatMap(level -> level.paths().getOrDefault(branch, List.of()).stream())
        .map(SourcePath::path)
        .distinct()
        .toList();
  }

  /** The nearest controller that reads a file. */
  public Optional<Controller> readerOf(Branch branch, String file) {
    return levels.stream()
        .filter(level -> level.reads(branch, file))
        .map(Level::controller)
        .findFirst();
  }

  /** The faults that it still has. */
  public List<FaultyValue> still(List<FaultyValue> faults) {
    return faults.stream().filter(fault -> FaultDigests.isIn(fault, manifests())).toList();
  }
}
