package dev.tasuki.sandbox.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.EffectLog;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.kubernetes.KubernetesCluster;
import dev.tasuki.sandbox.kubernetes.KubernetesRequest;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A real control plane as the cluster of a sandbox, with simulated or real nodes. */
public final class RealCluster implements KubernetesCluster {
  private static final String NODES = "/api/v1/nodes";
  private static final String WORKER = "tasuki";
  private static final List<String> READS = List.of("get", "list");

  private final RunningCluster plane;
  private final ApiServer api;
  private final ApiProxy proxy;
  private final Logins worker;
  private ClusterRoles rights;

  private RealCluster(RunningCluster plane, int port) {
    this.plane = plane;
    this.api = new ApiServer(plane.admin());
    this.proxy = ApiProxy.start(plane.admin(), port);
    this.rights = ClusterRoles.split(permissions());
    this.worker = proxy.by(new ServiceAccounts(api, plane.admin()).logins(WORKER, permissions()));
  }

  /**
   * Starts one whose kubelets kwok simulates.
   *
   * @param folder of its files and logs
   * @param port of 127.0.0.1 at which it is reached; 0 for any that is free
   */
  public static RealCluster start(KubernetesPrograms programs, Path folder, int port) {
    return on(new SimulatedNodes(ControlPlane.start(programs, folder)), port);
  }

  /** On a cluster that runs already, and is closed with this. */
  public static RealCluster on(RunningCluster plane, int port) {
    try {
      return new RealCluster(plane, port);
    } catch (RuntimeException e) {
      plane.close();
      throw e;
    }
  }

  public RunningCluster running() {
    return plane;
  }

  /** What the catalogue's actions need; no right to change just anything. */
  public static List<Permission.Rbac> permissions() {
    return StandardCatalogue.get().all().stream()
        .flatMap(contract -> contract.permissions().stream())
        .filter(Permission.Rbac.class::isInstance)
        .map(Permission.Rbac.class::cast)
        .filter(rule -> !rule.group().equals("*") || READS.containsAll(rule.verbs()))
        .toList();
  }

  /**
   * Injects a fault into the kubeconfig user's next matching requests. The supplier reports whether
   * all have arrived.
   */
  public BooleanSupplier spoil(Predicate<KubernetesRequest> matcher, int times, Fault fault) {
    return proxy.spoil(matcher, times, fault);
  }

  /** From now on the worker may do exactly this; the API server knows when this returns. */
  public void allow(ClusterRoles roles) {
    ServiceAccounts accounts = new ServiceAccounts(api, plane.admin());
    accounts.replace(WORKER, roles.read(), rights.read());
    accounts.replace(WORKER + "-changes", roles.change(), rights.change());
    rights = roles;
  }

  /** Adds to what the worker may do. */
  public void allowAlso(ClusterRoles more) {
    allow(
        new ClusterRoles(
            Stream.concat(rights.read().stream(), more.read().stream()).distinct().toList(),
            Stream.concat(rights.change().stream(), more.change().stream()).distinct().toList()));
  }

  /** Says of a node whether it takes pods, as somebody else than a run would. */
  public void takesPods(String node, boolean takes) {
    api.merge(NODES + "/" + node, Map.of("spec", Map.of("unschedulable", !takes)));
  }

  /** What is at that path; absent if nothing is. */
  public Optional<JsonNode> find(String path) {
    return api.find(path);
  }

  /** Creates any object. */
  public void create(String path, Object object) {
    api.create(path, object);
  }

  /**
   * Defines a kind of namespaced objects that may hold any fields; it is served when this returns.
   *
   * @param status whether the status is a subresource
   */
  public void define(String group, String version, String kind, boolean status) {
    editor().define(group + "/" + version, kind, "Namespaced", status);
  }

  public ClusterEditor editor() {
    return new ClusterEditor(plane, api);
  }

  /** See {@link ApiProxy#requestedRights}. */
  public Map<String, Boolean> requestedRights() {
    return proxy.requestedRights();
  }

  /**
   * Changes what is at that path, an object or its status, as its controller would; again where
   * somebody else wrote in between.
   */
  public void change(String path, Consumer<ObjectNode> change) {
    ObjectNode object;
    do {
      object = (ObjectNode) api.get(path);
      change.accept(object);
    } while (!api.replace(path, object));
  }

  @Override
  public EffectLog effects() {
    return proxy.effects();
  }

  @Override
  public Barrier hold(Predicate<KubernetesRequest> matcher, Moment moment) {
    return proxy.hold(matcher, moment);
  }

  @Override
  public void addNode(ObjectNode node) {
    plane.addNode(node);
  }

  @Override
  public void addReplicaSet(ObjectNode set) {
    addWorkload("deployments", "Deployment", set);
  }

  @Override
  public void addStatefulSet(ObjectNode set) {
    addWorkload("statefulsets", "StatefulSet", set);
  }

  @Override
  public void addDaemonSet(ObjectNode set) {
    ObjectNode all = set.deepCopy();
    all.withObject("/spec").remove("replicas");
    addWorkload("daemonsets", "DaemonSet", all);
  }

  private void addWorkload(String resource, String kind, ObjectNode set) {
    String namespace = set.at("/metadata/namespace").asText();
    api.ensure("/api/v1/namespaces", ControlPlaneObjects.namespace(namespace));
    ObjectNode whole = typed("apps/v1", kind, set.deepCopy());
    ObjectNode pod = whole.withObject("/spec/template/spec");
    if (!pod.has("containers")) {
      pod.putArray("containers")
          .addObject()
          .put("name", "main")
          .put("image", plane.imageOf(set.at("/metadata/name").asText()));
    }
    api.create("/apis/apps/v1/namespaces/" + namespace + "/" + resource, whole);
  }

  /**
   * Pods of an unhealthy node count as unhealthy: without that word the budget would keep them for
   * ever.
   */
  @Override
  public void addBudget(ObjectNode budget) {
    String namespace = budget.at("/metadata/namespace").asText();
    ObjectNode whole = typed("policy/v1", "PodDisruptionBudget", budget.deepCopy());
    whole.withObject("/spec").put("unhealthyPodEvictionPolicy", "AlwaysAllow");
    api.create(budgets(namespace), whole);
  }

  @Override
  public void budgetKeeps(String namespace, String name, int minAvailable) {
    api.merge(
        budgets(namespace) + "/" + name, Map.of("spec", Map.of("minAvailable", minAvailable)));
  }

  private static String budgets(String namespace) {
    return "/apis/policy/v1/namespaces/" + namespace + "/poddisruptionbudgets";
  }

  @Override
  public void nodeReady(String name, boolean ready) {
    plane.nodeReady(name, ready);
  }

  @Override
  public void removeNode(String name) {
    plane.powerOff(name);
    api.delete(NODES + "/" + name);
    for (JsonNode pod : pods()) {
      if (pod.at("/spec/nodeName").asText().equals(name)) {
        JsonNode meta = pod.path("metadata");
        api.delete(
            "/api/v1/namespaces/%s/pods/%s"
                .formatted(meta.path("namespace").asText(), meta.path("name").asText()));
      }
    }
  }

  @Override
  public List<JsonNode> nodes() {
    return items(NODES);
  }

  @Override
  public List<JsonNode> pods() {
    return items("/api/v1/pods");
  }

  private List<JsonNode> items(String path) {
    return api.get(path).path("items").valueStream().toList();
  }

  @Override
  public Optional<JsonNode> node(String name) {
    return nodes().stream()
        .filter(node -> node.at("/metadata/name").asText().equals(name))
        .findFirst();
  }

  @Override
  public String kubeconfig(String context) {
    return worker.kubeconfig(context);
  }

  /**
   * By TLS and past the proxy: kubectl shows no token to a server that speaks plain HTTP, and what
   * users change by hand is no effect of a run.
   */
  @Override
  public Optional<ForPeople> forPeople(String context) {
    return Optional.of(plane.forPeople(context));
  }

  @Override
  public void close() {
    proxy.close();
    plane.close();
  }

  private static ObjectNode typed(String apiVersion, String kind, ObjectNode object) {
    return object.put("apiVersion", apiVersion).put("kind", kind);
  }
}
