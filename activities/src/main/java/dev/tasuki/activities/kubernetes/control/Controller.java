package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;

/**
 * Something that sets fields of an object to what is described elsewhere.
 *
 * @param namespace empty if it is not known
 * @param reverts whether it sets a changed field back by itself, and not only with the next release
 * @param object its own object; a missing node if it has none, or that could not be read
 * @param cluster the one that holds that object; empty for the run's target
 * @param whyUnread what users can do if the object was not found; may be empty
 */
public record Controller(
    Tool tool,
    String kind,
    String namespace,
    String name,
    boolean reverts,
    JsonNode object,
    String cluster,
    Text whyUnread) {
  public static final String APPLICATION = "Application";
  public static final String APPLICATION_SET = "ApplicationSet";
  public static final String KUSTOMIZATION = "Kustomization";
  public static final String HELM_RELEASE = "HelmRelease";

  /** One in the run's target. */
  public Controller(
      Tool tool, String kind, String namespace, String name, boolean reverts, JsonNode object) {
    this(tool, kind, namespace, name, reverts, object, "", Text.EMPTY);
  }

  /** The program behind a controller. */
  public enum Tool {
    ARGOCD,
    FLUX,
    HELM,
    AUTOSCALER,
    KEDA,
    ROLLOUTS,
    FLAGGER,
    OPERATOR;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Whether it deploys what a repository describes. */
  public boolean deploys() {
    return tool == Tool.FLUX || (tool == Tool.ARGOCD && kind.equals(APPLICATION));
  }

  public boolean is(String otherKind, String otherNamespace, String otherName) {
    return kind.equals(otherKind) && namespace.equals(otherNamespace) && name.equals(otherName);
  }

  /** The same, but unread unless its object is the one that is meant at that place. */
  Controller onlyIf(ApplicationPlace place) {
    return object instanceof ObjectNode read && place.isMeant().test(read)
        ? this
        : new Controller(
            tool,
            kind,
            namespace,
            name,
            reverts,
            MissingNode.getInstance(),
            cluster,
            place.ifMissing());
  }

  /** Another Application, Kustomization or HelmRelease of the same cluster. */
  public Controller sibling(JsonNode other) {
    String otherKind = other.path("kind").asText();
    return new Controller(
        otherKind.startsWith(APPLICATION) ? Tool.ARGOCD : Tool.FLUX,
        otherKind,
        other.at("/metadata/namespace").asText(),
        other.at("/metadata/name").asText(),
        reverts,
        other,
        cluster,
        Text.EMPTY);
  }

  public boolean isRead() {
    return !object.isMissingNode();
  }

  /** Whether it deploys a new commit without being asked to. */
  public boolean syncsByItself() {
    return tool == Tool.ARGOCD
        ? ArgoPolicy.syncsByItself(object)
        : !object.at("/spec/suspend").asBoolean();
  }

  /**
   * The syncs of an Application, the oldest first, whatever its sources are. Each has all its
   * revisions as its commit.
   */
  public List<GitSource.Sync> history() {
    return GitSources.history(
        object,
        entry ->
            entry.has("revisions")
                ? String.join(", ", ApiFields.texts(entry.path("revisions")))
                : entry.path("revision").asText());
  }

  /** Such as {@code Application argocd/shop}, or {@code Application argocd/shop (management)}. */
  public String shown() {
    return ShortText.of(kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name, 200)
        + (cluster.isEmpty() ? "" : " (" + cluster + ")");
  }
}
