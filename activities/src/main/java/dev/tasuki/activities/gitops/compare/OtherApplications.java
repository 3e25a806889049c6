package dev.tasuki.activities.gitops.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.SourcePath;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what else an edit changes: the other applications of the same controller, and the
 * kustomizations in the repository that none of them deploys, such as those of other clusters.
 */
public final class OtherApplications {
  private static final int MOST_RENDERED = 20;
  private static final int MOST_FOLDERS = 2_000;
  private static final Pattern KUSTOMIZATION =
      Pattern.compile("(?:.*/)?(?:kustomization\\.ya?ml|Kustomization)");

  private final RenderedApplication own;
  private final Branch branch;
  private final RenderedState before;
  private final RenderedState after;
  private final Set<String> edited = new TreeSet<>();

  /** The paths that the applications which read an edited file are rendered from. */
  private final Set<String> deployed = new HashSet<>();

  private final SortedSet<String> changed = new TreeSet<>();
  private final SortedSet<String> possible = new TreeSet<>();
  private final SortedSet<String> unlisted = new TreeSet<>();
  private int rendered;

  /**
   * The result.
   *
   * @param possible those that were not rendered, and may read an edited file
   * @param unlisted the kinds of applications that may not be listed
   */
  public record Reach(List<String> changed, List<String> possible, List<String> unlisted) {
    public Reach {
      changed = List.copyOf(changed);
      possible = List.copyOf(possible);
      unlisted = List.copyOf(unlisted);
    }
  }

  private OtherApplications(
      RenderedApplication own, Branch branch, RenderedState before, RenderedState after) {
    this.own = own;
    this.branch = branch;
    this.before = before;
    this.after = after;
    edited.addAll(before.state().tree(branch).differing(after.state().tree(branch)));
    deployed.addAll(before.paths(branch));
  }

  public static Reach of(
      RenderedApplication own, Branch branch, RenderedState before, RenderedState after) {
    return new OtherApplications(own, branch, before, after).find();
  }

  private Reach find() {
    List<Controller> others = new ArrayList<>(listed());
    others.removeIf(one -> own.chain().stream().anyMatch(ours -> ours.shown().equals(one.shown())));
    for (Controller other : others) {
      if (follows(other)) {
        compare(other.shown(), application(other), others);
      }
    }
    for (int i = 1; i < before.levels().size(); i++) {
      RenderedObjects parent = before.levels().get(i).manifests();
      addChildren(RenderedDifference.raw(parent, after.levels().get(i).manifests()), others);
    }
    undeployedFolders()
        .forEach((folder, application) -> compare(folder + "/", application, others));
    possible.removeAll(changed);
    return new Reach(List.copyOf(changed), List.copyOf(possible), List.copyOf(unlisted));
  }

  private List<Controller> listed() {
    Controller nearest = own.nearest();
    List<Controller> all = new ArrayList<>();
    for (String kind :
        nearest.tool() == Controller.Tool.ARGOCD
            ? List.of(Controller.APPLICATION)
            : List.of(Controller.KUSTOMIZATION, Controller.HELM_RELEASE)) {
      own.context()
          .controllers()
          .allBeside(nearest, kind)
          .ifPresentOrElse(
              objects -> objects.forEach(object -> all.add(nearest.sibling(object))),
              () -> unlisted.add(kind));
    }
    all.sort(Comparator.comparing(Controller::shown));
    return all;
  }

  /** Asked first, so that the repositories and tags of the others are not fetched. */
  private boolean follows(Controller other) {
    String main = own.context().revisions().defaultBranch(branch.repository());
    if (other.tool() == Controller.Tool.ARGOCD) {
      return other.object().path("spec").findParents("repoURL").stream()
          .anyMatch(source ->
              branch.isNamedBy(
                  source.path("repoURL").asText(), source.path("targetRevision").asText(), main));
    }
    // Only a rendering shows what these are made of.
    if (Stream.of("/spec/sourceRef/kind", "/spec/chartRef/kind")
        .anyMatch(kind -> other.object().at(kind).asText().matches("ExternalArtifact|HelmChart"))) {
      return true;
    }
    return other.object().path("spec").findValues("sourceRef").stream()
        .filter(source -> source.path("kind").asText().equals("GitRepository"))
        .map(source ->
            own.context()
                .beside(
                    other,
                    "GitRepository",
                    source.path("namespace").asText(other.namespace()),
                    source.path("name").asText()))
        .anyMatch(repository ->
            branch.isNamedBy(
                repository.at("/spec/url").asText(),
                repository
                    .at("/spec/ref/name")
                    .asText(repository.at("/spec/ref/branch").asText("master")),
                main));
  }

  private void compare(String name, RenderedApplication other, List<Controller> others) {
    try {
      List<String> paths = other.paths(before.state(), branch);
      if (!readsEdited(paths) && !readsEdited(other.paths(after.state(), branch))) {
        return;
      }
      deployed.addAll(paths);
      if (++rendered > MOST_RENDERED) {
        possible.add(name);
        return;
      }
      RenderedDifference difference =
          RenderedDifference.of(other, other.at(before.state()), other.at(after.state()), Set.of());
      if (!difference.fields().isEmpty()) {
        changed.add(name);
        addChildren(difference, others);
      }
    } catch (NotRendered | SystemFailure unknown) {
      possible.add(name);
    }
  }

  /** A parent changes the applications that it defines, and those that use its other objects. */
  private void addChildren(RenderedDifference ofParent, List<Controller> others) {
    for (String object : ofParent.fields().stream().map(ObjectField::object).distinct().toList()) {
      String[] kindAndName = object.split("/", 2);
      for (Controller other : others) {
        if (object.equals(other.kind() + "/" + other.name())) {
          changed.add(other.shown());
        } else if (other.object().path("spec").findParents("kind").stream()
            .filter(reference -> reference.path("kind").asText().equals(kindAndName[0]))
            .map(reference -> ObjectField.withoutHash(reference.path("name").asText()))
            .anyMatch(kindAndName[1]::equals)) {
          possible.add(other.shown());
        }
      }
    }
  }

  /** Those that read an edited file, without the bases of others. */
  private Map<String, RenderedApplication> undeployedFolders() {
    Map<String, RenderedApplication> folders = new TreeMap<>();
    Map<String, List<String>> inputs = new HashMap<>();
    for (String file :
        before.state().tree(branch).files("").keySet().stream()
            .filter(KUSTOMIZATION.asMatchPredicate())
            .limit(MOST_FOLDERS)
            .toList()) {
      String folder = file.substring(0, Math.max(0, file.lastIndexOf('/')));
      RenderedApplication application = application(folder);
      List<String> paths = application.pathsIfValid(before.state(), branch);
      if (readsEdited(paths)
          && deployed.stream().noneMatch(path -> SourcePath.covers(path, file))) {
        folders.put(file, application);
        inputs.put(file, paths);
      }
    }
    Map<String, RenderedApplication> leaves = new TreeMap<>();
    folders.forEach((file, application) -> {
      boolean base =
          inputs.entrySet().stream()
              .filter(other -> !other.getKey().equals(file))
              .flatMap(other -> other.getValue().stream())
              .anyMatch(path -> SourcePath.covers(path, file));
      if (!base) {
        leaves.put(OutsideText.line(file.replaceFirst("/?[^/]*$", ""), 200), application);
      }
    });
    return leaves;
  }

  private boolean readsEdited(List<String> paths) {
    return paths.stream()
        .anyMatch(path -> edited.stream().anyMatch(file -> SourcePath.covers(path, file)));
  }

  private RenderedApplication application(Controller controller) {
    return new RenderedApplication(List.of(controller), own.context());
  }

  private RenderedApplication application(String folder) {
    ObjectNode definition = Json.mapper().createObjectNode().put("kind", Controller.APPLICATION);
    definition.putObject("metadata").put("name", "any").put("namespace", own.nearest().namespace());
    definition
        .withObject("/spec/source")
        .put("repoURL", branch.repository().identity())
        .put("targetRevision", branch.name())
        .put("path", folder.isEmpty() ? "." : folder);
    return application(own.nearest().sibling(definition));
  }
}
