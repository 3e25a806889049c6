package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.values.message.ShortText;
import java.util.List;
import java.util.Locale;

/**
 * Something that sets fields of an object to what is described elsewhere.
 *
 * @param namespace empty if it is not known
 * @param reverts whether it sets a changed field back by itself, and not only with the next release
 * @param object its own object; a missing node if it has none, or that could not be read
 */
public record Controller(
    Tool tool, String kind, String namespace, String name, boolean reverts, JsonNode object) {
  public static final String APPLICATION = "Application";
  public static final String APPLICATION_SET = "ApplicationSet";
  public static final String KUSTOMIZATION = "Kustomization";
  public static final String HELM_RELEASE = "HelmRelease";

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

  /** Such as {@code Application argocd/shop}. */
  public String shown() {
    return ShortText.of(kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name, 200);
  }
}
