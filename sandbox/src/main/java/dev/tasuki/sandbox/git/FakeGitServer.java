package dev.tasuki.sandbox.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Barriers;
import dev.tasuki.sandbox.fake.EffectLog;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.sandbox.fake.Moment;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A GitHub Enterprise Server or a GitLab, with Git itself and the API. Thread-safe. */
public final class FakeGitServer implements AutoCloseable {
  /** Whose token {@link #token} is. */
  public static final String USER = "tasuki-bot";

  /** Which of the two it is. */
  public enum Product {
    GITHUB,
    GITLAB
  }

  private static final String PROJECT = "([^/]+/[^/]+?)";

  private final Product product;
  private final String token = UUID.randomUUID().toString().replace("-", "");
  private final Map<String, HostedProject> projects = new ConcurrentHashMap<>();
  private final EffectLog effects = new EffectLog();
  private final Barriers<Request> barriers = new Barriers<>();
  private final FakeGithubApp app = new FakeGithubApp();
  private final LoopbackHttp http;

  /** Starts serving, on a free port. */
  public FakeGitServer(Product product) {
    this.product = product;
    this.http = LoopbackHttp.start(Ports.free(), this::answer);
  }

  /** Git is at {@code SITE/PROJECT.git}. */
  public String site() {
    return http.url();
  }

  /** The {@code url} of the system in {@code tasuki.yml}. */
  public String url() {
    return product == Product.GITHUB ? site() + "/api/v3" : site();
  }

  /** The API takes it as a bearer token, and Git as the password. */
  public String token() {
    return token;
  }

  /** GitHub also takes the tokens of this App. */
  public FakeGithubApp app() {
    return app;
  }

  /** The project of this name, such as {@code acme/deploy}, which is created if there is none. */
  public HostedProject project(String name) {
    String heads = product == Product.GITHUB ? "refs/pull/%d/head" : "refs/merge-requests/%d/head";
    return projects.computeIfAbsent(name, _ -> new HostedProject(name, heads));
  }

  /** What requests have changed: {@code branches} and {@code pull-requests}. */
  public EffectLog effects() {
    return effects;
  }

  public Barrier hold(Predicate<Request> matcher, Moment moment) {
    return barriers.hold(matcher, moment);
  }

  /** The change that a request asks for, such as {@code merge pull-requests}; empty for a read. */
  public static Optional<String> change(Request request) {
    if (request.method().equals("GET") || request.path().endsWith("/git-upload-pack")) {
      return Optional.empty();
    }
    if (request.path().endsWith("/git-receive-pack")) {
      return Optional.of(HostedGit.deletes(request) ? "delete branches" : "create branches");
    }
    if (request.path().endsWith("/graphql")) {
      return Stream.of("enqueue", "dequeue")
          .filter(verb -> request.body().text().contains(verb + "PullRequest"))
          .map(verb -> verb + " pull-requests")
          .findFirst();
    }
    if (request.path().matches(".*/(access_tokens|git/(blobs|trees|commits))")) {
      return Optional.empty();
    }
    if (request.path().endsWith("/git/refs")) {
      return Optional.of("create branches");
    }
    if (request.path().matches(".*/(update-branch|update|rebase)")) {
      return Optional.of("update branches");
    }
    if (request.path().matches(".*/(merge_trains/.*|cancel_merge_when_pipeline_succeeds)")) {
      return Optional.of(
          request.path().endsWith("succeeds") ? "dequeue pull-requests" : "enqueue pull-requests");
    }
    if (request.path().endsWith("/merge")) {
      return Optional.of("merge pull-requests");
    }
    return Optional.of(
        request.method().equals("POST") ? "open pull-requests" : "close pull-requests");
  }

  private Optional<Response> answer(Request request) throws IOException, InterruptedException {
    if (!barriers.pass(request, Moment.BEFORE_EFFECT)) {
      return Optional.empty();
    }
    Response response;
    try {
      ForgeCall call = new ForgeCall(request, effects);
      response = request.path().startsWith("/api/") ? api(call) : git(call);
    } catch (ForgeCall.ForgeRefusal refusal) {
      response = refusal.response;
    }
    return barriers.pass(request, Moment.AFTER_EFFECT) ? Optional.of(response) : Optional.empty();
  }

  private Response git(ForgeCall call) throws IOException {
    if (!hasPassword(call.http().header("authorization"))) {
      return Response.text(401, "Invalid username or token.")
          .with("WWW-Authenticate", "Basic realm=\"Git\"");
    }
    HostedProject project =
        named(call, "\\w+ /" + PROJECT + "(?:\\.git)?/(?:info/refs|git-\\w+-pack)");
    synchronized (project) {
      return new HostedGit(project, call).answer();
    }
  }

  private boolean hasPassword(String authorization) {
    if (!authorization.matches("Basic [A-Za-z0-9+/]+=*")) {
      return false;
    }
    String login =
        new String(Base64.getDecoder().decode(authorization.substring("Basic ".length())), UTF_8);
    return login.matches("[^:]+:" + token)
        || app.tokens().stream().anyMatch(one -> login.equals("x-access-token:" + one));
  }

  /** Its refusal repeats the credential that it got, as a careless proxy does. */
  private Response api(ForgeCall call) throws IOException {
    Optional<Response> ofApp = app.answer(call);
    if (ofApp.isPresent()) {
      return ofApp.get();
    }
    String authorization = call.http().header("authorization");
    boolean byApp = app.tokens().stream().anyMatch(one -> authorization.equals("Bearer " + one));
    ForgeCall.check(
        byApp || authorization.equals("Bearer " + token), 401, "Bad credentials: " + authorization);
    if (product == Product.GITHUB && call.is("POST /api/graphql")) {
      return FakeGithubGraph.answer(call, projects.values());
    }
    HostedProject project =
        named(call, "\\w+ /api/(?:v3/repos|v4/projects)/" + PROJECT + "(?:/.*)?");
    synchronized (project) {
      if (call.is("POST /api/v3/.*/git/(blobs|trees|commits|refs)")) {
        return new FakeGithubObjects(project, call, byApp).create(call.captured());
      }
      return switch (product) {
        case GITHUB -> new FakeGithubPulls(project, call, site()).answer();
        case GITLAB -> new FakeGitlabMerges(project, call, site()).answer();
      };
    }
  }

  private HostedProject named(ForgeCall call, String pattern) {
    ForgeCall.check(call.is(pattern) && projects.containsKey(call.captured()), 404, "Not Found");
    return project(call.captured());
  }

  @Override
  public void close() {
    barriers.releaseAll();
    http.close();
  }
}
