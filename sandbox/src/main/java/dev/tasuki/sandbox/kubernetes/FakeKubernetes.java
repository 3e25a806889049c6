package dev.tasuki.sandbox.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Barriers;
import dev.tasuki.sandbox.fake.ChangingRequest;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.fake.EffectLog;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A Kubernetes API server of one's own, that records every change and can hold any request.
 * Thread-safe.
 */
public final class FakeKubernetes implements KubernetesCluster {
  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration GRACE = Duration.ofMillis(700);
  private static final Duration START = Duration.ofMillis(900);

  private final ReentrantLock lock = new ReentrantLock();
  private final ObjectStore store;
  private final Controllers controllers;
  private final KubernetesApi api;
  private final EffectLog effects = new EffectLog();
  private final SelfReviews reviews = new SelfReviews();
  private final Barriers<KubernetesRequest> barriers = new Barriers<>();
  private final ScheduledExecutorService ticker =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("controllers").factory());
  private final LoopbackHttp http;

  private FakeKubernetes(int port) {
    store = new ObjectStore(InstantSource.system());
    DisruptionController budgets = new DisruptionController(store);
    controllers = new Controllers(store, budgets, GRACE, START);
    api = new KubernetesApi(store, new EvictionEndpoint(store, budgets, controllers), controllers);
    ensureNamespace("default");
    http = LoopbackHttp.start(port, this::answer);
    var _ =
        ticker.scheduleWithFixedDelay(
            () -> locked(controllers::tick), 0, TICK.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Starts an empty cluster.
   *
   * @param port of 127.0.0.1; 0 for any that is free
   */
  public static FakeKubernetes start(int port) {
    return new FakeKubernetes(port);
  }

  /** Without a slash at the end. */
  public String url() {
    return http.url();
  }

  /**
   * Lets everybody do something by which he could make more of himself, such as {@code escalate
   * clusterroles}.
   */
  public void allow(String right) {
    reviews.allow(right);
  }

  /** Makes access reviews deny a permission, such as {@code patch nodes}, from now on. */
  public void forbid(String right) {
    reviews.forbid(right);
  }

  @Override
  public EffectLog effects() {
    return effects;
  }

  @Override
  public Barrier hold(Predicate<KubernetesRequest> matcher, Moment moment) {
    return barriers.hold(matcher, moment);
  }

  @Override
  public void addNode(ObjectNode node) {
    add(Resource.NODES, node);
  }

  /** Adds a Deployment, which rolls out by itself. */
  public void addDeployment(ObjectNode deployment) {
    add(Resource.DEPLOYMENTS, deployment.deepCopy());
  }

  @Override
  public void addReplicaSet(ObjectNode set) {
    add(Resource.REPLICA_SETS, Manifests.withContainer(set));
  }

  @Override
  public void addStatefulSet(ObjectNode set) {
    add(Resource.STATEFUL_SETS, Manifests.withContainer(set));
  }

  @Override
  public void addDaemonSet(ObjectNode set) {
    add(Resource.DAEMON_SETS, Manifests.withContainer(set));
  }

  @Override
  public void addBudget(ObjectNode budget) {
    add(Resource.BUDGETS, budget);
  }

  @Override
  public void budgetKeeps(String namespace, String name, int minAvailable) {
    locked(() -> {
      ObjectNode budget = store.find(Resource.BUDGETS, namespace + "/" + name).orElseThrow();
      budget.withObject("/spec").put("minAvailable", minAvailable);
      store.put(Resource.BUDGETS, budget);
    });
  }

  @Override
  public void nodeReady(String name, boolean ready) {
    changeNode(name, node -> Manifests.readiness(node, ready));
  }

  /** Makes a node NotReady, and marks its pods as not Ready, as the node controller then does. */
  public void failNodeAndItsPods(String name) {
    locked(() -> {
      nodeReady(name, false);
      controllers.markPodsNotReady(name);
    });
  }

  @Override
  public void removeNode(String name) {
    locked(() -> store.remove(Resource.NODES, name));
  }

  @Override
  public List<ObjectNode> nodes() {
    return locked(() -> store.all(Resource.NODES));
  }

  @Override
  public List<ObjectNode> pods() {
    return locked(() -> store.all(Resource.PODS));
  }

  @Override
  public Optional<ObjectNode> node(String name) {
    return locked(() -> store.find(Resource.NODES, name));
  }

  /** Returns a copy of every object, for {@link #restore}. */
  public List<ObjectNode> objects() {
    return locked(() -> Resource.ALL.stream().map(store::all).flatMap(List::stream).toList());
  }

  /** Replaces all objects with those of another fake, which keep their UIDs and versions. */
  public void restore(List<ObjectNode> objects) {
    locked(() -> store.restore(objects));
  }

  @Override
  public String kubeconfig(String context) {
    return """
    apiVersion: v1
    kind: Config
    clusters:
    - name: "%1$s"
      cluster: { server: "%2$s" }
    users:
    - name: tasuki-reads
      user: { token: fake-reads }
    - name: tasuki-changes
      user: { token: fake-changes }
    contexts:
    - name: "%1$s"
      context: { cluster: "%1$s", user: tasuki-reads }
    - name: "%1$s-changes"
      context: { cluster: "%1$s", user: tasuki-changes }
    current-context: "%1$s"
    """
        .formatted(context, url());
  }

  @Override
  public void close() {
    barriers.releaseAll();
    ticker.shutdownNow();
    http.close();
  }

  private void changeNode(String name, Consumer<ObjectNode> change) {
    locked(() -> {
      ObjectNode node = store.find(Resource.NODES, name).orElseThrow();
      change.accept(node);
      store.put(Resource.NODES, node);
    });
  }

  private void add(Resource resource, ObjectNode object) {
    locked(() -> {
      String namespace = object.at("/metadata/namespace").asText();
      if (!namespace.isEmpty()) {
        ensureNamespace(namespace);
      }
      if (Resource.WORKLOADS.contains(resource)) {
        WorkloadDefaults.fill(resource, object);
      }
      ObjectNode stored = store.create(resource, object);
      controllers.tick();
      return stored;
    });
  }

  private void ensureNamespace(String name) {
    if (store.find(Resource.NAMESPACES, name).isEmpty()) {
      Map<String, ?> active = Map.of("status", Map.of("phase", "Active"));
      store.create(
          Resource.NAMESPACES,
          Json.mapper().valueToTree(Manifests.named("v1", "Namespace", name, active)));
    }
  }

  private Optional<LoopbackHttp.Response> answer(LoopbackHttp.Request request)
      throws InterruptedException {
    try {
      return route(request);
    } catch (ApiStatus refusal) {
      return Optional.of(response(refusal.code(), refusal.body()));
    }
  }

  private Optional<LoopbackHttp.Response> route(LoopbackHttp.Request request)
      throws InterruptedException {
    Optional<Object> document = Discovery.at(request.path());
    if (document.isPresent()) {
      return Optional.of(response(200, document.get()));
    }
    if (List.of("/readyz", "/livez").contains(request.path())) {
      return Optional.of(LoopbackHttp.Response.text(200, "ok"));
    }
    Optional<ObjectNode> review = reviews.answer(request);
    if (review.isPresent()) {
      return Optional.of(response(201, review.get()));
    }
    ResourcePath path = ResourcePath.parse(request.path()).orElseThrow(ApiStatus::noResource);
    if (Watch.isAskedBy(request)) {
      Watch watch = locked(() -> new Watch(store, lock, path, request));
      return Optional.of(LoopbackHttp.Response.streamed("application/json", watch));
    }
    KubernetesRequest asked = KubernetesRequest.of(request);
    if (!barriers.pass(asked, Moment.BEFORE_EFFECT)) {
      return Optional.empty();
    }
    LoopbackHttp.Response response = locked(() -> act(path, asked, request));
    if (!barriers.pass(asked, Moment.AFTER_EFFECT)) {
      return Optional.empty();
    }
    return Optional.of(response);
  }

  private LoopbackHttp.Response act(
      ResourcePath path, KubernetesRequest asked, LoopbackHttp.Request request) {
    try {
      KubernetesApi.Outcome outcome = api.answer(path, request);
      if (asked.changing()) {
        record(asked, outcome);
      }
      if (asked.verb().equals("get") && asked.resource().equals("pods/log")) {
        // No container runs here, so a pod that exists has written nothing.
        return LoopbackHttp.Response.text(200, "");
      }
      return response(outcome.status(), outcome.body());
    } catch (ApiStatus refusal) {
      if (asked.changing()) {
        record(asked, KubernetesApi.Outcome.unchanged(refusal.code(), refusal.body()));
      }
      return response(refusal.code(), refusal.body());
    }
  }

  private void record(KubernetesRequest asked, KubernetesApi.Outcome outcome) {
    Effect effect =
        new Effect(
            asked.verb(), asked.resource(), asked.fullName(), outcome.uid(), outcome.change());
    effects.add(new ChangingRequest(effect, outcome.status(), outcome.changed(), Instant.now()));
  }

  private static LoopbackHttp.Response response(int status, Object body) {
    return new LoopbackHttp.Response(status, "application/json", Content.of(Json.write(body)));
  }

  private void locked(Runnable work) {
    lock.lock();
    try {
      work.run();
    } finally {
      lock.unlock();
    }
  }

  private <T> T locked(Supplier<T> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }
}
