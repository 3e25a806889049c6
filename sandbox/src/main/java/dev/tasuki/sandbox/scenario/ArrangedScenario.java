package dev.tasuki.sandbox.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxContacts;
import dev.tasuki.sandbox.aws.FakeAws;
import dev.tasuki.sandbox.controlplane.ClusterEditor;
import dev.tasuki.sandbox.recorded.RecordedStatus;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** A scenario in a sandbox: brings it about, and simulates its controllers, metrics and pages. */
final class ArrangedScenario {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** What the shared blocks read, and moto lacks. */
  private static final String QUIET_AWS =
      "answers: [{ operation: 'health:DescribeEvents' }, { operation: 'cloudtrail:LookupEvents' }]";

  private final FailureScenario scenario;
  private final ScenarioRepository repository;
  private final WatchedValues values;
  private final Map<String, Double> counters = new TreeMap<>();
  private Instant scraped = Instant.now();

  ArrangedScenario(Sandbox sandbox, ScenarioRepository repository, FailureScenario scenario) {
    this.repository = repository;
    this.scenario = scenario;
    this.values = new WatchedValues(sandbox, scenario.watch(), new ConcurrentHashMap<>());
  }

  WatchedValues values() {
    return values;
  }

  void bringAbout() {
    FakeAws aws = values.sandbox().aws();
    // The answers of an earlier scenario would come before moto's.
    aws.forgetScenarios();
    aws.play(SandboxContacts.SCENARIO);
    aws.play(QUIET_AWS);
    scenario.aws().ifPresent(scenario -> aws.play(scenario.toPrettyString()));
    if (scenario.usesCluster()) {
      editor().log(scenario.log());
    }
    scenario
        .kinds()
        .forEach(kind ->
            editor()
                .define(
                    kind.apiVersion(),
                    kind.kind(),
                    kind.scope().orElse("Namespaced"),
                    kind.status()));
    scenario.arrange().forEach(step -> arrange(step, values));
    control();
  }

  /** The alert that it fires, with its values; empty if a user starts the runbook. */
  Optional<JsonNode> alert() {
    Optional<JsonNode> alert = scenario.alert().map(values::fill);
    alert
        .filter(written -> written.path("source").asText("alertmanager").equals("alertmanager"))
        .map(written -> written.withObject("/labels"))
        .ifPresent(labels ->
            labels.putIfAbsent("cluster", TextNode.valueOf(values.sandbox().clusterName())));
    return alert;
  }

  /** Removes what would disturb the next scenario. */
  void tidyUp() {
    scenario.afterwards().forEach(step -> arrange(step, values));
  }

  /** The conditions of {@code recovered} that do not hold. */
  List<String> unmended() {
    return scenario.recovered().stream().filter(condition -> !values.holds(condition)).toList();
  }

  /** Lets each controller act once. */
  void control() {
    scenario.mergedBy().ifPresent(repository::mergeAll);
    if (scenario.usesGit()) {
      argoCd().act();
    }
    for (FailureScenario.Reaction controller : scenario.controllers()) {
      JsonNode list =
          values.cluster().find(values.text(controller.each())).orElse(Json.mapper().missingNode());
      for (JsonNode item : list.path("items")) {
        WatchedValues seen = values.with("it", item);
        if (seen.holds(controller.when())) {
          String path = editor().pathOf(list, item);
          controller
              .status()
              .ifPresent(status ->
                  editor()
                      .patchStatus(
                          path,
                          status.isTextual()
                              ? recorded(status, controller).patchOf(item)
                              : seen.fill(status)));
          controller.patch().ifPresent(patch -> editor().patch(path, seen.fill(patch)));
          controller.then().forEach(step -> arrange(step, seen));
        }
      }
    }
  }

  /** In Prometheus's text format. */
  synchronized String metrics() {
    Instant now = Instant.now();
    double seconds = Duration.between(scraped, now).toMillis() / 1000.0;
    scraped = now;
    StringBuilder text = new StringBuilder();
    for (FailureScenario.Series one : scenario.metrics()) {
      double value =
          one.perSecond()
              .map(rate -> counters.merge(one.series(), seconds * values.number(rate), Double::sum))
              .orElseGet(() -> values.number(one.value().orElseThrow()));
      text.append(values.text(one.series())).append(' ').append(value).append('\n');
    }
    return text.toString();
  }

  /** The HTTP status of a page. */
  int status(String path) {
    return (int) values.number(scenario.pages().getOrDefault(path, "404"));
  }

  private void arrange(FailureScenario.Arrangement step, WatchedValues seen) {
    JsonNode with = step.with().orElse(Json.mapper().createObjectNode());
    step.commit().ifPresent(this::push);
    step.apply().ifPresent(object -> editor().apply(withRecordedStatus(seen.fill(object))));
    step.patch()
        .map(seen::text)
        .ifPresent(path -> {
          if (!editor().patch(path, withRecordedStatus(path, seen.fill(with)))) {
            throw new IllegalStateException("nothing to patch at " + path);
          }
        });
    step.delete().map(seen::text).ifPresent(path -> editor().delete(path));
    step.operation().ifPresent(operation -> seen.call(operation, with));
    step.await().ifPresent(this::await);
    step.set().forEach((name, expression) -> values.fixed().put(name, seen.evaluate(expression)));
  }

  private void push(FailureScenario.Pushed commit) {
    values.fixed().put("commit", repository.push(commit));
    argoCd().hearOfPush();
  }

  private FakeArgoCd argoCd() {
    return new FakeArgoCd(values.cluster(), repository.server());
  }

  private static RecordedStatus recorded(JsonNode name, FailureScenario.Reaction controller) {
    RecordedStatus status = RecordedStatus.named(name.asText());
    return controller.restarts().map(status::restarts).orElse(status);
  }

  private static JsonNode withRecordedStatus(JsonNode object) {
    if (object.path("status").isTextual()) {
      RecordedStatus.named(object.path("status").asText()).giveTo((ObjectNode) object);
    }
    return object;
  }

  private JsonNode withRecordedStatus(String path, JsonNode patch) {
    if (patch.path("status").isTextual()) {
      RecordedStatus status = RecordedStatus.named(patch.path("status").asText());
      values
          .cluster()
          .find(path)
          .ifPresent(object -> ((ObjectNode) patch).set("status", status.patchOf(object)));
    }
    return patch;
  }

  private void await(String condition) {
    if (!Await.until(
        PATIENCE,
        () -> {
          control();
          return values.holds(condition);
        })) {
      throw new IllegalStateException(
          condition + " does not come to hold: " + values.named(condition));
    }
  }

  private ClusterEditor editor() {
    return values.cluster().editor();
  }
}
