package dev.tasuki.activities.plugin;

import com.google.common.base.Suppliers;
import dev.tasuki.activities.kubernetes.access.ClusterLogin;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.runs.start.Target;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Json;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/** The context of one call. Only {@code apply} gets the identities that change things. */
final class ActionContext implements Context {
  private static final Duration CONNECT = Duration.ofSeconds(3);

  private final DeclaredAction action;
  private final Map<String, String> settings;
  private final PluginSecrets secrets;
  private final ContextSources sources;
  private final CallGuard guard;
  private final Optional<Map<String, Object>> before;
  private final CallMask mask;

  /** Each call has its own, since a stale pooled connection would leave an outcome unknown. */
  private final Queue<HttpClient> clients = new ConcurrentLinkedQueue<>();

  private final Supplier<HttpClient> http = Suppliers.memoize(this::openHttp);
  private final Supplier<Kubernetes> kubernetes =
      Suppliers.memoize(() -> openCluster(guard().applies() ? Identity.CHANGE : Identity.READ));
  private volatile boolean unchanged;
  private volatile boolean gaveToken;

  ActionContext(
      DeclaredAction action,
      Map<String, String> settings,
      PluginSecrets secrets,
      ContextSources sources,
      CallGuard guard,
      Optional<Map<String, Object>> before) {
    this.action = action;
    this.settings = settings;
    this.secrets = secrets;
    this.sources = sources;
    this.guard = guard;
    this.before = before;
    this.mask = new CallMask(secrets::masked);
  }

  @Override
  public Map<String, String> settings() {
    return settings;
  }

  @Override
  public String setting(String name) {
    String value = settings.get(name);
    if (value == null) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED,
          Text.of("plugin-code.no-setting", action.plugin(), name));
    }
    return value;
  }

  @Override
  public String secret(String name) {
    return guard.serve(() -> secrets.find(name));
  }

  @Override
  public Optional<String> target() {
    return Optional.of(guard.call().target()).filter(Target::isPlace).map(Target::name);
  }

  @Override
  public HttpClient http() {
    return guard.serve(http);
  }

  private HttpClient openHttp() {
    return fenced(sources.outbound().http(CONNECT), Optional.empty(), Optional.empty());
  }

  @Override
  public Kubernetes kubernetes() {
    requireDeclared(action.place() == TargetKind.CLUSTER, "CLUSTER");
    return guard.serve(kubernetes);
  }

  /** The identity for changes may lack the right to read, so reads always use the other one. */
  private Kubernetes openCluster(Identity identity) {
    ClusterLogin login =
        sources.clusters().login(guard.call().target().name(), identity, mask::add);
    HttpClient client =
        fenced(
            login.http(CONNECT),
            Optional.of(login),
            identity == Identity.READ
                ? Optional.empty()
                : Optional.of(openCluster(Identity.READ).http()));
    return new Kubernetes() {
      @Override
      public URI server() {
        return login.server();
      }

      @Override
      public HttpClient http() {
        return client;
      }

      @Override
      public String kubeconfig() {
        return guard.serve(login::kubeconfig);
      }
    };
  }

  private HttpClient fenced(
      HttpClient client, Optional<ClusterLogin> login, Optional<HttpClient> reader) {
    clients.add(client);
    // A response shows the headers of its request.
    mask.add(sources.outbound().proxyAuthorization().stream().toList());
    return new FencedClient(client, guard, action.timing().request(), login, reader);
  }

  @Override
  public Aws aws() {
    requireDeclared(action.place() != TargetKind.NONE, "ACCOUNT");
    return new ContextAws(action, sources.aws(), guard, mask, "");
  }

  private void requireDeclared(boolean declared, String target) {
    if (!declared) {
      throw ActionFailures.broken(Text.of("plugin-code.no-target", action.name(), target));
    }
  }

  /** Fails if the target cannot be changed. In mid-change, that would leave the outcome unknown. */
  void requireIdentity() {
    switch (action.place()) {
      case CLUSTER -> sources.clusters().changing(guard.call());
      case ACCOUNT -> aws().credentials();
      case NONE -> {}
    }
  }

  /** After a reset, the run knows only the prefix of its tokens; the first is the likeliest one. */
  @Override
  public String token() {
    gaveToken = true;
    ActionCall call = guard.call();
    return call.group() == ActionCall.ANY_GROUP ? call.token() + 1 : call.token();
  }

  boolean gaveToken() {
    return gaveToken;
  }

  @Override
  public Json before() {
    return Json.of(
        before.orElseThrow(() ->
            new RunbookException(
                RunbookError.TARGET_INVALID, Text.of("plugin-code.no-facts", action.name()))));
  }

  @Override
  public <O> O unchanged(O output) {
    unchanged = true;
    return output;
  }

  boolean isUnchanged() {
    return unchanged;
  }

  @Override
  public void fence() {
    guard.fenceOwnClient();
  }

  @Override
  public void progress(String line, String lineJa) {
    guard.progress(guard.lastProgress(), mask.text(line, lineJa));
  }

  @Override
  public void sleep(Duration duration) {
    guard.pause(duration);
  }

  CallGuard guard() {
    return guard;
  }

  CallMask mask() {
    return mask;
  }

  /** Ends the call, and cuts off its requests. */
  void close() {
    guard.end();
    clients.forEach(HttpClient::shutdownNow);
  }
}
