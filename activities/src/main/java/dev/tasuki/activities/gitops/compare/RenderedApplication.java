package dev.tasuki.activities.gitops.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.Recipe;
import dev.tasuki.activities.gitops.render.SourcePath;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.kubernetes.control.Control;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Renders an Application, Kustomization or HelmRelease. Each parent renders the definition of its
 * child first, so only the topmost one is taken from the cluster.
 *
 * @param chain the application, and then its parents
 */
public record RenderedApplication(List<Controller> chain, RenderingContext context) {
  public RenderedApplication {
    chain = List.copyOf(chain);
  }

  /** With all parents, then without the topmost, and so on. The last has none. */
  public static List<RenderedApplication> candidates(Control control, RenderingContext context) {
    List<Controller> chain =
        control.chain().stream()
            .takeWhile(one ->
                one.isRead() && (one.deploys() || one.kind().equals(Controller.APPLICATION_SET)))
            .toList();
    return IntStream.iterate(chain.size(), size -> size > 0, size -> size - 1)
        .mapToObj(size -> new RenderedApplication(chain.subList(0, size), context))
        .toList();
  }

  /** The first of the candidates that can be rendered in this state. */
  public static RenderedApplication renderable(
      Control control, RenderingContext context, GitState state) throws NotRendered {
    NotRendered last = new NotRendered(Text.of("trace.deployer-unread", control.object()));
    for (RenderedApplication candidate : candidates(control, context)) {
      try {
        var _ = candidate.at(state);
        return candidate;
      } catch (NotRendered e) {
        last = e;
      }
    }
    throw last;
  }

  /** With the settings that another rendering had. */
  RenderedApplication asIn(RenderedState other) {
    return new RenderedApplication(
        other.levels().stream().map(RenderedState.Level::controller).toList(), context);
  }

  public Controller nearest() {
    return chain.getFirst();
  }

  public RenderedState at(GitState state) throws NotRendered {
    return render(state, false);
  }

  /** The same from new runs of the programs. */
  RenderedState again(GitState state) throws NotRendered {
    return render(state, true);
  }

  /** The same for a state that may be broken, such as an old commit or an edit that is tried. */
  public Optional<RenderedState> ifValid(GitState state) {
    try {
      return Optional.of(at(state));
    } catch (NotRendered broken) {
      return Optional.empty();
    }
  }

  /** What the application itself may read of a branch. It runs no program. */
  List<String> paths(GitState state, Branch branch) throws NotRendered {
    return paths(context.recipe(nearest(), nearest().object(), state, List.of()), state)
        .getOrDefault(branch, List.of())
        .stream()
        .map(SourcePath::path)
        .toList();
  }

  /** The same for a folder that may be no application at all; then it reads nothing. */
  List<String> pathsIfValid(GitState state, Branch branch) {
    try {
      return paths(state, branch);
    } catch (NotRendered noApplication) {
      return List.of();
    }
  }

  /**
   * A failure that may pass must not count as a broken commit, or as an edit that does not work.
   */
  private RenderedState render(GitState state, boolean anew) throws NotRendered {
    try {
      return renderLevels(state, anew);
    } catch (NotRendered e) {
      if (NotRendered.mayPass(e.why())) {
        throw new SystemFailure(new TargetFailure.Unanswered(e.why()));
      }
      throw e;
    }
  }

  private RenderedState renderLevels(GitState state, boolean anew) throws NotRendered {
    List<RenderedState.Level> levels = new ArrayList<>();
    List<JsonNode> ofParents = new ArrayList<>();
    for (Controller controller : chain.reversed()) {
      JsonNode definition =
          levels.isEmpty() ? controller.object() : definition(controller, levels.getFirst());
      Recipe recipe = context.recipe(controller, definition, state, ofParents);
      List<JsonNode> objects = anew ? recipe.renderAgain() : recipe.render();
      ofParents.addAll(objects);
      levels.addFirst(
          new RenderedState.Level(
              controller, definition, new RenderedObjects(objects), paths(recipe, state)));
    }
    return new RenderedState(state, levels);
  }

  private static JsonNode definition(Controller child, RenderedState.Level parent)
      throws NotRendered {
    ObjectNode definition =
        parent
            .manifests()
            .object(child.namespace(), child.kind() + "/" + child.name())
            .orElseThrow(() ->
                new NotRendered(
                    Text.of("trace.not-in-parent", parent.controller().shown(), child.shown())))
            .deepCopy();
    definition.withObject("/metadata").put("namespace", child.namespace());
    // Only the status shows which tool, and which version of it, the controller has used.
    definition.set("status", ObjectTrees.copyOf(child.object().path("status")));
    return definition;
  }

  private static Map<Branch, List<SourcePath>> paths(Recipe recipe, GitState state) {
    Map<Branch, List<SourcePath>> paths = new LinkedHashMap<>();
    for (SourcePath input : recipe.inputs()) {
      state
          .revisions()
          .branch(input.url(), input.revision())
          .ifPresent(branch -> paths.computeIfAbsent(branch, _ -> new ArrayList<>()).add(input));
    }
    return paths;
  }
}
