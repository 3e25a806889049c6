package dev.tasuki.sandbox.systems;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Barriers;
import dev.tasuki.sandbox.fake.EffectLog;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.values.json.Json;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One server that simulates each system below its name, and records what it is asked. Thread-safe.
 */
public final class FakeSystems implements AutoCloseable {
  private final String token = UUID.randomUUID().toString().replace("-", "");
  private final EffectLog effects = new EffectLog();
  private final Barriers<Request> barriers = new Barriers<>();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final FakeAlertmanager alertmanager = new FakeAlertmanager(token);
  private final FakePagerDuty pager = new FakePagerDuty(token);
  private final FakeJira jiraCloud = new FakeJira(true, "OPS", token);
  private final FakeJira jiraDataCenter = new FakeJira(false, "SEC", token);
  private final FakeGithubIssues issues = new FakeGithubIssues();
  private final FakePipelines pipelines = new FakePipelines();
  private final RateLimits limits;
  private final LoopbackHttp http;
  private volatile Fault fault = (_, usual) -> Optional.of(usual.get());

  /** Stands between a request and its system. An empty answer cuts the connection. */
  @FunctionalInterface
  public interface Fault {
    /** The request has its effect only if {@code usual} is asked. */
    Optional<Response> answer(Request request, Supplier<Response> usual);
  }

  /** Starts serving, on a free port. */
  public FakeSystems() {
    this(InstantSource.system());
  }

  /** The same, whose rate limits go by this clock. */
  public FakeSystems(InstantSource clock) {
    limits = new RateLimits(clock);
    http = LoopbackHttp.start(Ports.free(), this::answer);
  }

  /** The credential that all of them want. */
  public String token() {
    return token;
  }

  /** The keys of {@code tasuki.yml} that name them, given a reference to {@link #token}. */
  public String configuration(String reference) {
    return """
    outbound: { allow-loopback: true }
    systems:
      alerts: { kind: alertmanager, url: "%1$s/alerts", token: %2$s }
      datadog: { kind: datadog, url: "%1$s/datadog", api-key: %2$s, application-key: %2$s }
      pager: { kind: pagerduty, url: "%1$s/pager", events-url: "%1$s/pager", api-key: %2$s, services: { sre: %2$s } }
      jira: { kind: jira-cloud, url: "%1$s/jira", user: tasuki@example.com, token: %2$s, projects: { ops: OPS }, priorities: { sev1: Highest } }
      jira-dc: { kind: jira-data-center, url: "%1$s/jira-dc", token: %2$s, projects: { security: SEC } }
      github: { kind: github, url: "%1$s/github", token: %2$s, projects: { shop: acme/shop } }
      gitlab: { kind: gitlab, url: "%1$s/gitlab", token: %2$s, projects: { shop: acme/shop } }
    """
        .formatted(url(), reference);
  }

  public String url() {
    return http.url();
  }

  public EffectLog effects() {
    return effects;
  }

  public List<Request> requests() {
    return List.copyOf(requests);
  }

  public Barrier hold(Predicate<Request> matcher, Moment moment) {
    return barriers.hold(matcher, moment);
  }

  /** Replaces the one before. */
  public void inject(Fault other) {
    fault = other;
  }

  /** Lets Alertmanager know the alerts of a webhook's body, as if it had sent that. */
  public synchronized void alerted(String webhook) {
    Json.read(webhook, JsonNode.class).path("alerts").forEach(alertmanager::put);
  }

  private Optional<Response> answer(Request request) throws InterruptedException {
    requests.add(request);
    if (!barriers.pass(request, Moment.BEFORE_EFFECT)) {
      return Optional.empty();
    }
    Optional<Response> response =
        fault.answer(request, () -> play(new ReceivedRequest(request, effects)));
    return barriers.pass(request, Moment.AFTER_EFFECT) ? response : Optional.empty();
  }

  private synchronized Response play(ReceivedRequest request) {
    Optional<Response> tooMany = limits.refusal(request);
    if (tooMany.isPresent()) {
      return tooMany.get();
    }
    try {
      return switch (request.system()) {
        case "alerts" -> alertmanager.answer(request);
        case "datadog" -> datadog(request);
        case "pager" -> pager.answer(request);
        case "jira" -> jiraCloud.answer(request);
        case "jira-dc" -> jiraDataCenter.answer(request);
        case "github" -> {
          request.expectHeader("authorization", "Bearer " + token, 401);
          request.expectHeader("x-github-api-version", "2022-11-28", 400);
          yield request.is(".*/issues.*") ? issues.answer(request) : pipelines.github(request);
        }
        case "job-logs" -> FakePipelines.jobLog(request);
        case "gitlab" -> {
          request.expectHeader("authorization", "Bearer " + token, 401);
          yield pipelines.gitlab(request);
        }
        default -> ReceivedRequest.empty(404);
      };
    } catch (ReceivedRequest.RefusedException e) {
      return e.response();
    }
  }

  /** Every metric is 1 at the beginning, has a gap, and is 3 at the end. */
  private Response datadog(ReceivedRequest request) {
    request.expectHeader("dd-api-key", token, 403);
    request.expectHeader("dd-application-key", token, 403);
    ReceivedRequest.check(request.is("GET /api/v1/query"), 404, "Not found");
    double from = Double.parseDouble(request.query("from", "0")) * 1_000;
    double to = Double.parseDouble(request.query("to", "0")) * 1_000;
    if (from >= to || !request.query("query", "").matches(".+\\{.+}.*")) {
      return ReceivedRequest.json(200, Map.of("status", "error", "error", "Error parsing query"));
    }
    List<?> points =
        List.of(
            List.of(from, 1), List.of((from + to) / 2, Json.mapper().nullNode()), List.of(to, 3));
    return ReceivedRequest.json(
        200,
        Map.of(
            "status",
            "ok",
            "series",
            List.of(
                Map.of(
                    "query_index", 0, "tag_set", List.of("host:sandbox"), "pointlist", points))));
  }

  @Override
  public void close() {
    barriers.releaseAll();
    http.close();
  }
}
