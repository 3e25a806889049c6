package dev.tasuki.e2e.pods;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.runbook.runner.RunnerRoles;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.ImageRegistry;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.controlplane.ApiServer;
import dev.tasuki.sandbox.controlplane.Logins;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A namespace for scripts on a sandbox's real nodes. It enforces the restricted Pod Security
 * Standard, and the worker has only the roles of {@code tasuki permissions}.
 */
final class ScriptCluster implements AutoCloseable {
  static final String NAMESPACE = "ops";
  static final String PASSWORD = "plums-ripen-in-early-june";

  final Path runbooks;
  final ExecRelay relay;
  final Kubectl kubectl;
  private final Sandbox sandbox;
  private final ContainerCluster cluster;
  private final String node;

  ScriptCluster(Sandbox sandbox) throws IOException {
    this.sandbox = sandbox;
    runbooks = Files.createDirectory(sandbox.folder().resolve("script-runbooks"));
    cluster = ContainerCluster.of(sandbox.kubernetes());
    kubectl = cluster.kubectl();
    relay = new ExecRelay(cluster.admin());
    node = sandbox.kubernetes().nodes().getFirst().at("/metadata/name").asText();
  }

  /** Starts Tasuki with the runners of {@code runners.yaml}, and the workloads that they name. */
  void start() throws IOException {
    kubectl.run("delete", "namespace", "shop", "--wait=false");
    declareRunners();
    prepareRunners(sandbox.clusterName(), sandbox.kubeconfig());
    kubectl.apply(NAMESPACE, resource("objects"));
    sandbox.startApplications();
  }

  /**
   * Gives the configured runners their namespace and runbooks, and writes the target's kubeconfig.
   */
  void prepareRunners(String target, Path kubeconfig) throws IOException {
    kubectl.run("label", "node", node, "ledger=here");
    onNode("mkdir -m 777 /var/lib/ledger");
    kubectl.apply(NAMESPACE, resource("ledger"));
    kubectl.run("label", "namespace", NAMESPACE, "pod-security.kubernetes.io/enforce=restricted");
    Collection<Runner> runners = configuredRunners();
    writeRunbooks(runners);
    RunnerRoles roles = RunnerRoles.of(runners, target).getFirst();
    Files.writeString(
        kubeconfig,
        new Logins(
                login("worker", roles.readRole("worker")),
                login("worker-changes", roles.changeRole("worker-changes").orElseThrow()))
            .kubeconfig(sandbox.clusterName()));
  }

  String toolsImage() throws IOException {
    return ImageRegistry.ADDRESS + "/tools@" + cluster.registry().digest("tools:1");
  }

  void awaitNoJob() {
    kubectl.await(NAMESPACE, "jobs", jobs -> jobs.path("items").isEmpty());
  }

  /** Runs kubectl in the namespace. */
  String kubectl(String... arguments) {
    return kubectl.run(
        Stream.concat(Stream.of("--namespace=" + NAMESPACE), Stream.of(arguments))
            .toArray(String[]::new));
  }

  /** Returns a file of the volume that all scripts write to; empty if there is none. */
  String ledger(String file) {
    return onNode("cd /var/lib/ledger; [ ! -e %1$s ] || cat %1$s".formatted(file));
  }

  void evict(String pod) {
    new ApiServer(cluster.admin())
        .create(
            "/api/v1/namespaces/" + NAMESPACE + "/pods/" + pod + "/eviction",
            Map.of("apiVersion", "policy/v1", "kind", "Eviction", "metadata", Map.of("name", pod)));
  }

  String onNode(String command) {
    return cluster.node(node).run("sh", "-ec", command).ofSuccess();
  }

  private void declareRunners() throws IOException {
    secret("script-password", PASSWORD);
    String declared =
        resource("runners")
            .replace("TOOLS", toolsImage())
            .replace("ROOT", ImageRegistry.ADDRESS + "/app@" + cluster.registry().digest("app:v1"))
            .replace("ABSENT", ImageRegistry.ADDRESS + "/app@sha256:" + "0".repeat(64));
    sandbox.configure(yaml ->
        yaml.replace("runbooks: []", "runbooks: [" + Json.write(runbooks.toString()) + "]")
            + declared);
  }

  private Collection<Runner> configuredRunners() throws IOException {
    var loaded =
        ConfigurationReader.read(
            sandbox.configuration(),
            Files.readString(sandbox.configuration()),
            new TreeMap<>(),
            _ -> {});
    return loaded
        .configuration()
        .orElseThrow(() -> new AssertionError(loaded.text()))
        .runners()
        .values();
  }

  private void writeRunbooks(Collection<Runner> runners) throws IOException {
    Files.writeString(
        Files.createDirectory(runbooks.resolve("stack")).resolve("plan.txt"), "one change\n");
    for (Runner runner : runners) {
      for (String id : runner.runbooks()) {
        Files.writeString(
            runbooks.resolve(id + ".yaml"),
            resource(id.substring(0, id.indexOf('-')))
                .replace("RUNNER", runner.name())
                .replace("PADDING", "it's long ".repeat(4_000)));
      }
    }
  }

  private void secret(String name, String value) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(sandbox.configuration().resolveSibling(name), value),
        PosixFilePermissions.fromString("rw-------"));
  }

  private ApiAccess login(String name, Map<String, Object> role) {
    kubectl.apply(NAMESPACE, Json.write(role));
    kubectl("create", "serviceaccount", name);
    kubectl(
        "create",
        "rolebinding",
        name,
        "--role=" + name,
        "--serviceaccount=" + NAMESPACE + ":" + name);
    return new ApiAccess(
        relay.url(), "", kubectl("create", "token", name, "--duration=4h").strip());
  }

  private static String resource(String name) {
    return ResourceText.of(ScriptCluster.class, name + ".yaml");
  }

  @Override
  public void close() throws IOException {
    relay.close();
  }
}
