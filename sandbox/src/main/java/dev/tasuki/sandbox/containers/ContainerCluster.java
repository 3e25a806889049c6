package dev.tasuki.sandbox.containers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.sandbox.controlplane.RunningCluster;
import dev.tasuki.sandbox.kubernetes.KubernetesCluster;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A running cluster with real nodes. Its API server is reached at 127.0.0.1, like any other. It
 * ends when it is closed or this JVM ends; several may run at once, each in a folder of its own.
 */
public final class ContainerCluster implements RunningCluster {
  /** The host address at which pods reach servers exposed by {@link #publish}. */
  public static final String HOST = "10.200.0.1";

  private static final Duration PATIENCE = Duration.ofMinutes(6);

  private final ClusterScript script;
  private final ChildProcess process;
  private final Kubectl kubectl;
  private final int port = Ports.free();

  private ContainerCluster(ClusterScript script, Path programs, List<String> nodes) {
    this.script = script;
    Path folder = script.folder();
    this.kubectl = new Kubectl(programs.resolve("bin/kubectl"), folder.resolve("kubeconfig"));
    List<String> arguments =
        ClusterScript.join(List.of(programs.toString(), Integer.toString(port)), nodes);
    this.process =
        ChildProcess.start(
                new ChildProcess.Launch(
                    "Kubernetes",
                    script.command("start", arguments),
                    new TreeMap<>(),
                    folder.resolveSibling(folder.getFileName() + ".log")))
            .awaitReady(PATIENCE, () -> Files.exists(folder.resolve("ready")));
  }

  /**
   * What this machine lacks for such a cluster: root, or a feature of the kernel. If it has root,
   * the programs are fetched.
   */
  public static Optional<String> unsupported(Path home, ToolsCache cache) {
    return ClusterScript.check(home)
        .or(() -> ClusterScript.check(home, cache.fetchNodes().toString()));
  }

  /**
   * Starts one, and waits until these nodes are Ready and names resolve on them.
   *
   * @param folder for its logs and certificates; removed when it is closed
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} when it cannot start
   */
  public static ContainerCluster start(
      Path home, ToolsCache cache, Path folder, List<String> nodes) {
    Optional<String> lacking = unsupported(home, cache);
    if (lacking.isPresent()) {
      throw new RunbookException(
          RunbookError.TOOL_MISSING, Text.of("containers.unsupported", lacking.get()));
    }
    ClusterScript script = new ClusterScript(home, folder.toAbsolutePath());
    // An earlier cluster may have left its file "ready" here.
    script.run("down", List.of()).ofSuccess();
    return new ContainerCluster(script, cache.fetchNodes(), nodes);
  }

  /** The cluster of a sandbox that was started with containers. */
  public static ContainerCluster of(KubernetesCluster cluster) {
    if (cluster instanceof RealCluster real && real.running() instanceof ContainerCluster found) {
      return found;
    }
    throw new IllegalArgumentException("this sandbox runs no containers");
  }

  /** An administrator's. */
  public Kubectl kubectl() {
    return kubectl;
  }

  public ContainerNode node(String name) {
    return new ContainerNode(script, name);
  }

  public ImageRegistry registry() {
    return new ImageRegistry(script.folder().resolve("registry"));
  }

  /** Lets pods reach a port of this machine's 127.0.0.1, as that port of {@link #HOST}. */
  public void publish(int port) {
    script.run("publish", List.of(Integer.toString(port))).ofSuccess();
  }

  /** The process that it ends with. */
  public long pid() {
    return process.pid();
  }

  @Override
  public ApiAccess admin() {
    return new ApiAccess(
        "https://127.0.0.1:" + port, read("pki/ca.crt"), read("pki/admin.token").strip());
  }

  @Override
  public KubernetesCluster.ForPeople forPeople(String context) {
    return new KubernetesCluster.ForPeople(admin().kubeconfig(context), kubectl.program());
  }

  /** Starts a node with the name, labels and provider id of this object. */
  @Override
  public void addNode(JsonNode node) {
    String labels =
        node.at("/metadata/labels")
            .propertyStream()
            .map(label -> label.getKey() + "=" + label.getValue().asText())
            .collect(Collectors.joining(","));
    node(node.at("/metadata/name").asText())
        .start("--node-labels=" + labels, "--provider-id=" + node.at("/spec/providerID").asText());
  }

  /** Stops or starts its kubelet, and waits until the control plane has noticed. */
  @Override
  public void nodeReady(String name, boolean ready) {
    if (ready) {
      node(name).startKubelet();
    } else {
      node(name).stopKubelet();
    }
    kubectl.awaitCondition("", "node/" + name, ready ? "Ready" : "Ready=Unknown");
  }

  @Override
  public void powerOff(String name) {
    node(name).powerOff();
  }

  @Override
  public String imageOf(String workload) {
    return ImageRegistry.ADDRESS + "/app:v1";
  }

  @Override
  public void log(List<String> lines) {
    if (!lines.isEmpty()) {
      throw new IllegalStateException("real containers write their own logs");
    }
  }

  @Override
  public List<ChildProcess> processes() {
    return List.of(process);
  }

  /** Ends all its processes, and removes its cgroups and its folder. */
  @Override
  public void close() {
    process.kill();
    script.run("down", List.of()).ofSuccess();
  }

  private String read(String file) {
    try {
      return Files.readString(script.folder().resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
