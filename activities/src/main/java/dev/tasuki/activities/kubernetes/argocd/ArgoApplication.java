package dev.tasuki.activities.kubernetes.argocd;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.ApplicationPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.argocd.PauseAutosync;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** An Application of Argo CD, as it was read. */
record ArgoApplication(GenericKubernetesResource object) {
  /** Under which name an operation's list of information holds our token. */
  static final String TOKEN = "tasuki.dev/token";

  static final String TERMINATING = "Terminating";

  private static final Set<String> ENDED = Set.of("Succeeded", "Failed", "Error");

  static OneObject place(
      KubernetesClients clients, Attempt attempt, String namespace, String name) {
    return new OneObject(
        clients, attempt, ApplicationPlace.of(clients, attempt.call(), namespace, name));
  }

  String uid() {
    return object.getMetadata().getUid();
  }

  boolean beingDeleted() {
    return object.getMetadata().getDeletionTimestamp() != null;
  }

  boolean syncsByItself() {
    Optional<Object> enabled = Tree.at(object, "spec", "syncPolicy", "automated", "enabled");
    return hasAutomatedSync() && !enabled.equals(Optional.of(false));
  }

  /** Whether it would sync by itself, were it not switched off. */
  boolean hasAutomatedSync() {
    return Tree.at(object, "spec", "syncPolicy", "automated").isPresent();
  }

  /** The mark of the run that paused it; empty if none did. */
  String pausedBy() {
    return Metadata.annotation(object, PauseAutosync.OWNER_ANNOTATION);
  }

  List<SortedMap<String, Object>> sources() {
    return sources(Tree.map(object, "spec"));
  }

  /** A spec, an operation and an entry of the history each name one source or several. */
  static List<SortedMap<String, Object>> sources(Map<String, Object> in) {
    List<SortedMap<String, Object>> several = Tree.maps(in, "sources");
    return several.isEmpty() ? nonEmpty(Tree.map(in, "source")).stream().toList() : several;
  }

  /** Likewise one revision or several. */
  static String revisions(Map<String, Object> in, String separator) {
    List<String> several = Tree.texts(in, "revisions");
    return several.isEmpty() ? Tree.text(in, "revision") : String.join(separator, several);
  }

  List<String> syncOptions() {
    return Tree.texts(object, "spec", "syncPolicy", "syncOptions");
  }

  boolean hasSeveralSources() {
    return !Tree.maps(object, "spec", "sources").isEmpty();
  }

  /** Such as {@code https://git.example.com/shop.git deploy at main}. */
  static Text shown(List<SortedMap<String, Object>> sources) {
    return Text.join(", ", sources.stream().map(ArgoApplication::source).toList());
  }

  private static Text source(Map<String, Object> source) {
    String path = Tree.text(source, "path");
    String what = path.isEmpty() ? Tree.text(source, "chart") : path;
    return Text.of(
        "fact.source", Tree.text(source, "repoURL"), what, Tree.text(source, "targetRevision"));
  }

  /** The operation that has been asked for and has not ended. */
  Optional<SortedMap<String, Object>> asked() {
    return nonEmpty(Tree.map(object, "operation"));
  }

  /** How the latest operation stands that Argo CD took up. */
  SortedMap<String, Object> state() {
    return Tree.map(object, "status", "operationState");
  }

  String phase() {
    return Tree.text(state(), "phase");
  }

  /** Whether a closed sync window keeps the operation from beginning, as Argo CD says. */
  boolean heldByWindow() {
    return phase().equals("Running")
        && Tree.text(state(), "message").contains("blocked by sync window")
        && Tree.maps(state(), "syncResult", "resources").isEmpty();
  }

  /** Whether one has been asked for that Argo CD has not taken up: the state is of one before. */
  boolean waits() {
    return asked().isPresent() && stateOver();
  }

  boolean ended() {
    return asked().isEmpty() && stateOver();
  }

  private boolean stateOver() {
    return phase().isEmpty() || ENDED.contains(phase());
  }

  /** The operation that this call has asked for, whether it has ended or not. */
  Optional<SortedMap<String, Object>> made(ActionCall call) {
    return asked()
        .filter(operation -> made(operation, call))
        .or(() ->
            asked().isPresent()
                ? Optional.empty()
                : nonEmpty(Tree.map(state(), "operation"))
                    .filter(operation -> made(operation, call)));
  }

  /** Whether Argo CD has taken up what this call asked for. */
  boolean takenUp(ActionCall call) {
    return made(Tree.map(state(), "operation"), call);
  }

  private static boolean made(Map<String, Object> operation, ActionCall call) {
    return Tree.maps(operation, "info").stream()
        .filter(info -> Tree.text(info, "name").equals(TOKEN))
        .anyMatch(info -> call.made(Tree.text(info, "value")));
  }

  /** Who asked for the latest operation, and when it began; empty if there never was one. */
  Text operation() {
    Map<String, Object> latest = waits() ? asked().orElseThrow() : Tree.map(state(), "operation");
    if (latest.isEmpty()) {
      return Text.EMPTY;
    }
    String name = Tree.text(latest, "initiatedBy", "username");
    Text user = name.isEmpty() ? Text.of("fact.operation.somebody") : Text.literal(name);
    return Text.of(
        "fact.operation",
        Tree.yes(latest, "initiatedBy", "automated") ? Text.of("fact.operation.automated") : user,
        waits() ? Text.of("fact.operation.waits") : Tree.text(state(), "startedAt"));
  }

  private static Optional<SortedMap<String, Object>> nonEmpty(SortedMap<String, Object> map) {
    return map.isEmpty() ? Optional.empty() : Optional.of(map);
  }

  /** An operation that is this call's. */
  static SortedMap<String, Object> operation(ActionCall call, Map<String, Object> sync) {
    SortedMap<String, Object> operation = new TreeMap<>();
    operation.put("sync", sync);
    operation.put(
        "initiatedBy",
        Map.of("username", "tasuki: %s %s".formatted(call.run().workflowId(), call.step())));
    operation.put("info", List.of(Map.of("name", TOKEN, "value", call.token())));
    return operation;
  }
}
