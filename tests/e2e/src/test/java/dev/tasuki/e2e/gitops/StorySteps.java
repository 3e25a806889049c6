package dev.tasuki.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plays a story. The first key of a step says what happens, or what must hold. */
final class StorySteps {
  /** The run that ends a pause looks at Git several times in this time. */
  private static final Duration WATCHED = Duration.ofSeconds(40);

  private final Outage outage;
  private final Story story;
  private final TeamShop shop;
  private final OnCall onCall;
  private final LayoutDeployer deployer;
  private final StoryRepositories git;
  private final List<String> faulty = new ArrayList<>();
  private List<DeployedFields> duringTheOutage = List.of();
  private Optional<RunView> run = Optional.empty();
  private JsonNode syncPolicy = Json.mapper().missingNode();

  StorySteps(Outage outage, Story story) throws IOException {
    this.outage = outage;
    this.story = story;
    this.shop = outage.shop();
    this.onCall = outage.onCall();
    this.deployer = (LayoutDeployer) outage.deployer();
    String server =
        deployer.cluster().equals(shop.cluster())
            ? "https://kubernetes.default.svc"
            : shop.cluster().running().admin().url();
    this.git = new StoryRepositories(outage, story, server);
  }

  void play() throws IOException {
    for (JsonNode written : story.steps()) {
      JsonNode step = Json.read(git.filled(written.toString()), JsonNode.class);
      String verb = step.fieldNames().next();
      onCall.print("step " + step);
      play(verb, step.path(verb), step);
    }
    outage.assertNothingUntrue(deployer.flux() ? "Argo CD" : "Flux");
  }

  private void play(String verb, JsonNode what, JsonNode step) throws IOException {
    switch (verb) {
      case "open" -> open(step);
      case "install" -> install(new Layout(List.of(what.asText())));
      case "commit" -> note(git.commit(step), what, step);
      case "merge" -> note(git.merge(step), what, step);
      case "protect" -> git.of(step).protect(what);
      case "review" -> git.of(step).review(git.of(step).pullRequests().getFirst());
      case "sync" -> sync(what, !step.has("hangs"));
      case "alert" -> respond(what.asText(), step.path("hands-over"));
      case "request" -> assertRequest(what, step.path("without"));
      case "asks-again" -> {
        run = Optional.of(outage.approveAndAwaitAnotherRequest(run.orElseThrow()));
        assertRequest(what, step.path("without"));
      }
      case "approve" -> {
        outage.finish(run.orElseThrow());
        assertThat(onCall.requests()).hasSize(what.asInt());
      }
      case "fixed" -> assertFixed(step);
      case "arrives" -> {
        sync(what, false);
        shop.awaitCustomers(1, true);
      }
      case "urgent" -> rollBack(what.asText());
      case "stays-paused" -> assertStaysPaused(what);
      case "resumes" -> assertResumes(what);
      default -> throw new IllegalArgumentException("no step is called " + verb);
    }
  }

  /** The other applications have their objects in a namespace in which no pod starts. */
  private void open(JsonNode step) throws IOException {
    shop.apply(
        "{ apiVersion: v1, kind: ResourceQuota, metadata: { name: no-pods, namespace: %s }, spec: { hard: { pods: 0 } } }"
            .formatted(shop.others()));
    git.open(step);
    install(story.layout());
    deployer.reconcile();
    if (step.path("open").asText().equals("serving")) {
      shop.awaitCustomers(Outage.CUSTOMERS, true);
    }
  }

  private void install(Layout layout) throws IOException {
    layout.files(Layout.BY_HAND).values().forEach(text -> deployer.apply(git.filled(text)));
  }

  private void note(String commit, JsonNode subject, JsonNode step) {
    onCall.print("commit %.7s: %s".formatted(commit, subject.asText()));
    if (step.has("faulty")) {
      faulty.addAll(List.of(commit.substring(0, 7), subject.asText()));
    }
  }

  private void sync(JsonNode values, boolean toTheEnd) {
    deployer.deliver();
    TeamShop.await("the cluster has " + values, () -> has(values));
    if (toTheEnd) {
      deployer.reconcile();
    }
  }

  private boolean has(JsonNode values) {
    Map<String, String> now = shop.values();
    return values
        .propertyStream()
        .allMatch(one -> one.getValue().asText().equals(now.get(one.getKey())));
  }

  private void respond(String symptom, JsonNode handOver) {
    Map<String, String> alert = outage.awaitAlert(symptom);
    duringTheOutage = deployed();
    if (handOver.isMissingNode()) {
      run = Optional.of(outage.respondTo(alert));
    } else {
      RunView finding = onCall.alert(alert);
      assertThat(finding.state()).isEqualTo(RunState.HANDED_OVER);
      assertThat(finding.progress().now()).contains(Story.texts(handOver));
      assertThat(outage.repository().pullRequests()).isEmpty();
    }
  }

  private void assertRequest(JsonNode shown, JsonNode notShown) {
    String request = onCall.requests().getLast();
    assertThat(request).contains(Story.texts(shown));
    faulty.forEach(text -> assertThat(request).contains(text));
    Story.texts(notShown).forEach(text -> assertThat(request).doesNotContain(text));
  }

  /** Exactly these lines of Git and these fields of the cluster differ from the outage's. */
  private void assertFixed(JsonNode step) {
    git.assertOnlyFixed(step);
    deployer.reconcile();
    List<DeployedFields> now = deployed();
    assertThat(now.getFirst().changedSince(duringTheOutage.getFirst()))
        .containsExactlyInAnyOrderElementsOf(Story.texts(step.path("changes")));
    assertThat(now.getLast().changedSince(duringTheOutage.getLast()))
        .as("what has changed in other applications")
        .containsExactlyInAnyOrderElementsOf(Story.texts(step.path("elsewhere")));
    if (run.isPresent()) {
      shop.awaitCustomers(Outage.CUSTOMERS, true);
    }
  }

  private List<DeployedFields> deployed() {
    return List.of(DeployedFields.in(shop, shop.name()), DeployedFields.in(shop, shop.others()));
  }

  private void rollBack(String symptom) {
    onCall.alert(outage.awaitAlert(symptom));
    syncPolicy = deployer.application().at("/spec/syncPolicy");
    outage.finish(FixesInTheCluster.askUrgently(outage, "release-rollback"));
    faulty.forEach(text -> assertThat(onCall.said()).contains(text));
    run = Optional.of(FixesInTheCluster.awaitRestore(outage));
  }

  private void assertStaysPaused(JsonNode values) {
    deployer.deliver();
    Instant end = Instant.now().plus(WATCHED);
    RunView restore =
        onCall.await(run.orElseThrow().id(), "it has seen Git", _ -> Instant.now().isAfter(end));
    assertThat(restore.state().ended()).as(restore.progress().now()).isFalse();
    assertThat(onCall.requests()).hasSize(1);
    assertThat(deployer.application().at("/spec/syncPolicy")).isNotEqualTo(syncPolicy);
    assertThat(has(values)).as("the cluster has %s", values).isTrue();
  }

  private void assertResumes(JsonNode values) {
    deployer.deliver();
    FixesInTheCluster.assertPauseEnds(outage, run.orElseThrow());
    assertThat(deployer.application().at("/spec/syncPolicy")).isEqualTo(syncPolicy);
    TeamShop.await("the cluster has " + values, () -> has(values));
    shop.awaitCustomers(1, true);
  }
}
