package dev.tasuki.activities.tests.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.tests.layouts.OwnRendering;
import dev.tasuki.activities.tests.layouts.RandomHistory;
import dev.tasuki.activities.tests.layouts.Site;
import dev.tasuki.sandbox.git.CommitStore;
import dev.tasuki.sandbox.git.FakeGitServer;
import dev.tasuki.sandbox.git.HostedProject;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A generated history on the fake GitHub, whose releases are applied to a real API server as Argo
 * CD would apply them.
 */
final class RandomRelease {
  static final List<String> REPOSITORIES = List.of("deploy", "values");

  private static final String TRACKING = "argocd.argoproj.io/tracking-id";

  private final Shop shop;
  private final FakeGitServer server;
  private final Path folder;
  private final Site site;
  private final RandomHistory history;
  private final Random random;
  private final Map<String, ArrayNode> syncs = new TreeMap<>();
  private final Map<String, String> faulty = new TreeMap<>();
  private int commits;

  RandomRelease(long seed, Shop shop, FakeGitServer server, Path folder) {
    this.shop = shop;
    this.server = server;
    this.folder = folder;
    this.site = new Site(server.site() + "/acme/", shop.namespace());
    this.history = new RandomHistory(seed, site);
    this.random = history.random();
  }

  RandomHistory history() {
    return history;
  }

  /** The commit or the merge that brought the bad edit, by its repository. */
  Map<String, String> faulty() {
    return faulty;
  }

  /** The first revision of the api is the last good one. */
  void play() throws IOException {
    commit(HostedProject.MAIN);
    harmless(HostedProject.MAIN, random.nextInt(3), false);
    sync(Duration.ofHours(1));
    harmless(HostedProject.MAIN, random.nextInt(3), true);
    String branch = random.nextInt(3) == 0 ? "change" : HostedProject.MAIN;
    harmless(branch, random.nextInt(2), true);
    history.makeTheBadEdit();
    history.makeHarmlessEdits(random.nextInt(4), true);
    faulty.putAll(commit(branch));
    harmless(branch, random.nextInt(3), true);
    merge(branch, random.nextBoolean() ? HostedProject.Method.MERGE : HostedProject.Method.SQUASH);
    harmless(HostedProject.MAIN, random.nextInt(2), true);
    sync(Duration.ZERO);
    if (random.nextBoolean()) {
      harmless(HostedProject.MAIN, 1 + random.nextInt(2), true);
      sync(Duration.ofMinutes(-5));
    }
  }

  OwnRendering render(Map<String, String> files) throws IOException {
    return new OwnRendering(files, site, folder);
  }

  /** The team's files, where one repository is as this branch has it. */
  SortedMap<String, String> filesWith(String repository, String branch) {
    SortedMap<String, String> files = history.files();
    files.keySet().removeIf(path -> path.startsWith(repository + "/"));
    files(repository, branch).forEach((path, text) -> files.put(repository + "/" + path, text));
    return files;
  }

  private void harmless(String branch, int count, boolean released) {
    for (int made = 0; made < count; made++) {
      history.makeHarmlessEdits(1 + random.nextInt(2), released);
      commit(branch);
    }
  }

  /** Commits to each repository whose files have changed. */
  private Map<String, String> commit(String branch) {
    Map<String, String> made = new TreeMap<>();
    for (String repository : REPOSITORIES) {
      Map<String, String> before = files(repository, branch);
      Map<String, String> after = new TreeMap<>();
      history
          .files()
          .subMap(repository + "/", repository + "0")
          .forEach((path, text) -> after.put(path.substring(repository.length() + 1), text));
      if (!after.equals(before)) {
        before.keySet().forEach(path -> after.putIfAbsent(path, ""));
        made.put(
            repository, project(repository).commit(branch, "dana", "Change " + ++commits, after));
      }
    }
    return made;
  }

  private void merge(String branch, HostedProject.Method method) {
    for (String repository : REPOSITORIES) {
      HostedProject project = project(repository);
      if (!branch.equals(HostedProject.MAIN) && project.commits().tip(branch).isPresent()) {
        int number =
            project.open(branch, HostedProject.MAIN, "dana", "Several changes", "").number();
        faulty.put(repository, project.merge(number, "chen", method));
      }
    }
  }

  private Map<String, String> files(String repository, String branch) {
    CommitStore store = project(repository).commits();
    return store
        .tip(branch)
        .or(() -> store.tip(HostedProject.MAIN))
        .map(store::files)
        .orElseGet(TreeMap::new);
  }

  private HostedProject project(String repository) {
    return server.project("acme/" + repository);
  }

  /** Times have whole seconds, so syncs are dated apart. */
  private void sync(Duration ago) throws IOException {
    Instant began = Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(ago);
    OwnRendering rendering = render(history.files());
    rendering
        .objects(OwnRendering.PRODUCTION)
        .values()
        .forEach(one -> apply(one, OwnRendering.PRODUCTION));
    shop.await(() -> {
      Deployment api = shop.deployed("api").get();
      return api.getStatus() != null
          && api.getMetadata().getGeneration().equals(api.getStatus().getObservedGeneration());
    });
    boolean hasParent = rendering.applications().containsKey(OwnRendering.PARENT);
    rendering
        .applications()
        .forEach((name, application) ->
            apply(
                synced(name, application.deepCopy(), began, Instant.now().minus(ago)),
                hasParent && !name.equals(OwnRendering.PARENT) ? OwnRendering.PARENT : ""));
  }

  private JsonNode synced(String name, ObjectNode application, Instant began, Instant ended) {
    JsonNode spec = application.path("spec");
    ObjectNode sync = application.withObject("/status/sync");
    List<String> heads =
        REPOSITORIES.stream()
            .flatMap(one -> project(one).commits().tip(HostedProject.MAIN).stream())
            .toList();
    String sources = spec.has("sources") ? "sources" : "source";
    if (spec.has("sources")) {
      heads.forEach(sync.putArray("revisions")::add);
    } else {
      sync.put("revision", heads.getFirst());
    }
    ArrayNode entries = syncs.computeIfAbsent(name, _ -> application.arrayNode());
    entries.add(
        sync.deepCopy()
            .put("id", entries.size())
            .put("deployStartedAt", began.toString())
            .put("deployedAt", ended.truncatedTo(ChronoUnit.SECONDS).toString())
            .<ObjectNode>set(sources, spec.path(sources)));
    sync.put("status", "Synced");
    application.withObject("/status").set("history", entries);
    return application;
  }

  /** An empty owner applies it as the team would. */
  private void apply(JsonNode written, String owner) {
    ObjectNode object = written.deepCopy();
    if (!owner.isEmpty()) {
      object
          .withObject("/metadata/annotations")
          .put(
              TRACKING,
              "%s:%s/%s:%s/%s"
                  .formatted(
                      owner,
                      object.path("apiVersion").asText().replaceFirst("/?v1.*", ""),
                      object.path("kind").asText(),
                      shop.namespace(),
                      object.at("/metadata/name").asText()));
    }
    shop.client()
        .resource(object.toString())
        .inNamespace(shop.namespace())
        .fieldManager(owner.isEmpty() ? "kubectl" : "argocd-controller")
        .forceConflicts()
        .serverSideApply();
  }
}
