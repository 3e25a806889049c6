package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.sandbox.git.CommitStore;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.values.json.Json;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The application controller of Argo CD 3.2, for Applications whose source is a folder of plain
 * manifests on the fake Git server, with one object in a file. It knows no hooks and never prunes.
 */
final class FakeArgoCd {
  private static final String APPLICATIONS =
      "/apis/argoproj.io/v1alpha1/namespaces/argocd/applications";
  private static final String REFRESH = "argocd.argoproj.io/refresh";
  private static final String AS_CONTROLLER = "?fieldManager=argocd-application-controller";
  private static final List<String> WORST_FIRST =
      List.of("Degraded", "Missing", "Progressing", "Healthy");

  /** Without a refresh, Argo CD looks into Git this seldom. */
  private static final Duration POLLING = Duration.ofMinutes(3);

  private final RealCluster cluster;
  private final FakeGitServer git;

  FakeArgoCd(RealCluster cluster, FakeGitServer git) {
    this.cluster = cluster;
    this.git = git;
  }

  /** Takes one step for each Application. */
  void act() {
    for (JsonNode application : applications()) {
      if (!application.has("operation")) {
        reconcile(application);
      } else if (application.at("/status/operationState/phase").asText().equals("Running")) {
        sync(application);
      } else {
        begin(application);
      }
    }
  }

  /** What a webhook of the Git server brings about. */
  void hearOfPush() {
    ObjectNode patch = Json.mapper().createObjectNode();
    patch.withObject("/metadata/annotations").put(REFRESH, "normal");
    applications().forEach(application -> write(application, patch));
  }

  private List<JsonNode> applications() {
    return cluster.find(APPLICATIONS).stream()
        .flatMap(list -> list.path("items").valueStream())
        .filter(application ->
            application.at("/spec/source/repoURL").asText().startsWith(git.site() + "/"))
        .toList();
  }

  private void reconcile(JsonNode application) {
    boolean refreshes = application.at("/metadata/annotations").has(REFRESH);
    Instant looked =
        Instant.parse(application.at("/status/reconciledAt").asText(Instant.EPOCH.toString()));
    ObjectNode patch = Json.mapper().createObjectNode();
    ObjectNode status = patch.putObject("status");
    String revision = application.at("/status/sync/revision").asText();
    if (refreshes || looked.plus(POLLING).isBefore(Instant.now())) {
      revision = resolved(application, application.at("/spec/source/targetRevision").asText());
      status.put("reconciledAt", now());
    }
    if (refreshes) {
      patch.withObject("/metadata/annotations").putNull(REFRESH);
    }
    List<DesiredObject> objects = objects(application, revision);
    compare(application, revision, objects, status);
    if (!objects.stream().allMatch(DesiredObject::isSynced)
        && syncsByItself(application, revision)) {
      patch.withObject("/operation/initiatedBy").put("automated", true);
      patch.withObject("/operation/retry").put("limit", 5);
      patch
          .withObject("/operation/sync")
          .put("revision", revision)
          .set("source", application.at("/spec/source"));
    }
    write(application, patch);
  }

  private static void compare(
      JsonNode application, String revision, List<DesiredObject> objects, ObjectNode status) {
    status
        .put("controllerNamespace", "argocd")
        .put("sourceType", "Directory")
        .put("resourceHealthSource", "appTree");
    ObjectNode sync =
        status
            .putObject("sync")
            .put("revision", revision)
            .put("status", syncStatus(objects.stream().allMatch(DesiredObject::isSynced)));
    sync.withObject("/comparedTo").set("source", application.at("/spec/source"));
    sync.withObject("/comparedTo").set("destination", application.at("/spec/destination"));
    ArrayNode resources = status.putArray("resources");
    objects.forEach(
        object -> resources.add(object.reference().put("status", syncStatus(object.isSynced()))));
    String health =
        objects.stream()
            .map(DesiredObject::health)
            .min(Comparator.comparingInt(WORST_FIRST::indexOf))
            .orElse("Healthy");
    if (!health.equals(application.at("/status/health/status").asText())) {
      status.putObject("health").put("status", health).put("lastTransitionTime", now());
    }
  }

  /** Without self-heal, a commit is synced only once. */
  private static boolean syncsByItself(JsonNode application, String revision) {
    JsonNode automated = application.at("/spec/syncPolicy/automated");
    if (!automated.isObject() || !automated.path("enabled").asBoolean(true)) {
      return false;
    }
    return automated.path("selfHeal").asBoolean()
        || !application.at("/status/operationState/syncResult/revision").asText().equals(revision);
  }

  private void begin(JsonNode application) {
    ObjectNode patch = Json.mapper().createObjectNode();
    ObjectNode state = patch.withObject("/status/operationState");
    state
        .put("phase", "Running")
        .put("startedAt", now())
        .putNull("message")
        .putNull("finishedAt")
        .putNull("syncResult");
    ObjectNode operation = application.path("operation").deepCopy();
    DesiredObject.removeWhatIsGone(operation, application.at("/status/operationState/operation"));
    state.set("operation", operation);
    write(application, patch);
  }

  private void sync(JsonNode application) {
    JsonNode source = application.at("/spec/source");
    String revision =
        resolved(
            application,
            application
                .at("/operation/sync/revision")
                .asText(source.path("targetRevision").asText()));
    ObjectNode patch = Json.mapper().createObjectNode().putNull("operation");
    ObjectNode state = patch.withObject("/status/operationState");
    state
        .put("phase", "Succeeded")
        .put("message", "successfully synced (all tasks run)")
        .put("finishedAt", now());
    ObjectNode result = state.putObject("syncResult").put("revision", revision);
    result.set("source", source);
    for (DesiredObject object : objects(application, revision)) {
      cluster.editor().applyAs("argocd-controller", object.patch());
      result
          .withArray("/resources")
          .add(
              object
                  .reference()
                  .put("status", "Synced")
                  .put("hookPhase", "Running")
                  .put("syncPhase", "Sync"));
    }
    ArrayNode history = patch.withArray("/status/history");
    application.at("/status/history").forEach(history::add);
    int id = history.size();
    ObjectNode entry =
        history.addObject().put("id", id).put("revision", revision).put("deployedAt", now());
    entry.set("deployStartedAt", application.at("/status/operationState/startedAt"));
    entry.set("initiatedBy", application.at("/operation/initiatedBy"));
    entry.set("source", source);
    write(application, patch);
  }

  private List<DesiredObject> objects(JsonNode application, String revision) {
    String folder = Pattern.quote(application.at("/spec/source/path").asText());
    return commits(application).files(revision).entrySet().stream()
        .filter(file -> file.getKey().matches(folder + "/[^/]+\\.ya?ml"))
        .map(file -> ScenarioFiles.tree(file.getKey(), file.getValue()))
        .map(manifest -> DesiredObject.of(manifest, application, cluster.editor()))
        .toList();
  }

  private String resolved(JsonNode application, String revision) {
    return commits(application).tip(revision).orElse(revision);
  }

  private CommitStore commits(JsonNode application) {
    String path = URI.create(application.at("/spec/source/repoURL").asText()).getPath();
    return git.project(path.replaceAll("^/|\\.git$", "")).commits();
  }

  private void write(JsonNode application, ObjectNode patch) {
    var _ =
        cluster
            .editor()
            .patch(
                APPLICATIONS + "/" + application.at("/metadata/name").asText() + AS_CONTROLLER,
                patch);
  }

  private static String syncStatus(boolean synced) {
    return synced ? "Synced" : "OutOfSync";
  }

  private static String now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
