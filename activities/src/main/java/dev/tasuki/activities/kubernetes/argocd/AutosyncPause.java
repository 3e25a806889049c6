package dev.tasuki.activities.kubernetes.argocd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.Effects;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.argocd.PauseAutosync;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pause of an Application's auto-sync: the state recorded when it began, and what resuming
 * would deploy.
 */
public final class AutosyncPause {
  private static final int LISTED = 8;

  private final ArgoApplication application;

  AutosyncPause(ArgoApplication application) {
    this.application = application;
  }

  /** Absent if the Application is gone. */
  public static Optional<AutosyncPause> find(
      KubernetesClients clients, Attempt attempt, String namespace, String name) {
    return ArgoApplication.place(clients, attempt, namespace, name)
        .find()
        .map(ArgoApplication::new)
        .map(AutosyncPause::new);
  }

  public boolean isInForce() {
    return application.hasAutomatedSync() && !application.syncsByItself();
  }

  public boolean isOver() {
    return application.syncsByItself();
  }

  /** What Argo CD has last compared the cluster with; of several sources, all. */
  public String revision() {
    return ShortText.of(
        ArgoApplication.revisions(Tree.map(application.object(), "status", "sync"), ","), 128);
  }

  /** The revision when Tasuki paused it; empty if that is not noted. */
  public String revisionAtPause() {
    return noted(0);
  }

  /** The objects that a sync would change, as kind and name. */
  public List<String> differing() {
    return Tree.maps(application.object(), "status", "resources").stream()
        .filter(one -> Tree.text(one, "status").equals("OutOfSync") && !Tree.yes(one, "hook"))
        .map(one -> Tree.text(one, "kind") + "/" + Tree.text(one, "name"))
        .sorted()
        .toList();
  }

  public Text effectOfSync() {
    if (!isCompared()) {
      return Text.of("pause.not-compared");
    }
    return differing().isEmpty()
        ? Text.of("pause.changes-nothing", shown(revision()))
        : Text.of("pause.changes", shown(revision()), some(differing()));
  }

  /**
   * Why its end needs an approval of its own; empty if it does not.
   *
   * @param revision that is known not to have the fault
   * @param covered the objects that the first approval allowed a sync to change
   * @param rendered the digest of sources that are known not to have the fault; empty for none
   */
  Text reasonToAsk(String revision, List<String> covered, String rendered) {
    if (application.pausedBy().isEmpty() || noted(1).isEmpty()) {
      return Text.of("pause.not-noted");
    }
    boolean proved = rendered.equals(sources()) && noted(3).equals(settingsBesideSources());
    if (!proved
        && !(noted(1).equals(settings()) && (rendered.isEmpty() || rendered.equals(sources())))) {
      return Text.of("pause.application-changed");
    }
    if (!isCompared() || !revision.equals(revision())) {
      return Text.of("pause.moved");
    }
    List<String> others = differing().stream().filter(one -> !covered.contains(one)).toList();
    return others.isEmpty() ? Text.EMPTY : Text.of("pause.changes-others", some(others));
  }

  /** The digest of its spec without the switch of the pause. */
  String settings() {
    return Json.digest(spec());
  }

  /** The digest of its sources, which a parent changes to pass a correction on. */
  public String sources() {
    return Json.digest(spec().retain("source", "sources"));
  }

  /** Whether another reading of the Application has the same sources and revision. */
  public boolean isAsIn(JsonNode other) {
    JsonNode own = Json.mapper().valueToTree(application.object());
    return Stream.of("/spec", "/status/sync")
        .allMatch(part -> Json.digest(own.at(part)).equals(Json.digest(other.at(part))));
  }

  private String settingsBesideSources() {
    return Json.digest(spec().remove(List.of("source", "sources")));
  }

  private ObjectNode spec() {
    ObjectNode spec = Json.mapper().valueToTree(Tree.map(application.object(), "spec"));
    if (spec.at("/syncPolicy/automated") instanceof ObjectNode automated) {
      automated.remove("enabled");
    }
    return spec;
  }

  /** The merge patch that begins it. */
  Map<String, Object> beginning(String mark) {
    String note =
        String.join(
            " ",
            revision(),
            settings(),
            Tree.text(application.object(), "spec", "syncPolicy", "automated", "enabled"),
            settingsBesideSources());
    return patch(mark, note, false);
  }

  /**
   * The merge patch that ends it. Without the field an automated sync is on too, so it is written
   * only if it was there.
   */
  Map<String, Object> end() {
    return patch(null, null, noted(2).equals("true") ? Boolean.TRUE : null);
  }

  private static Map<String, Object> patch(
      @Nullable String mark, @Nullable String note, @Nullable Boolean enabled) {
    Map<String, @Nullable Object> annotations = new HashMap<>();
    annotations.put(PauseAutosync.OWNER_ANNOTATION, mark);
    annotations.put(PauseAutosync.BEFORE_ANNOTATION, note);
    Map<String, @Nullable Object> automated = new HashMap<>();
    automated.put("enabled", enabled);
    return Map.of(
        "metadata",
        Map.of("annotations", annotations),
        "spec",
        Map.of("syncPolicy", Map.of("automated", automated)));
  }

  private boolean isCompared() {
    return Tree.text(application.object(), "status", "sync", "status").matches("Synced|OutOfSync");
  }

  private String noted(int index) {
    String[] words =
        Metadata.annotation(application.object(), PauseAutosync.BEFORE_ANNOTATION).split(" ", -1);
    return index < words.length ? words[index] : "";
  }

  private static String shown(String revision) {
    return revision.replaceAll("\\b([0-9a-f]{7})[0-9a-f]{33}\\b", "$1");
  }

  private static Text some(List<String> objects) {
    return Text.join(", ", Effects.first(LISTED, Effects.data(objects)));
  }
}
