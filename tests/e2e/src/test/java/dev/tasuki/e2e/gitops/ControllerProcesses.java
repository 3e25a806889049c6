package dev.tasuki.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.ServerCertificate;
import dev.tasuki.e2e.containers.NeedsContainers;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.controlplane.RunningCluster;
import dev.tasuki.testing.RenderTools;
import dev.tasuki.values.json.Json;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** The real controllers, as processes of this machine that use the cluster as its administrator. */
final class ControllerProcesses implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final Kubectl kubectl;
  private final ApiAccess admin;
  private final Path folder;
  private final Queue<ChildProcess> running = new ConcurrentLinkedQueue<>();

  /** What a case may need. Each is built when it is first needed. */
  enum Controller {
    ARGO_CD("argo-cd"),
    FLUX_SOURCE("source-controller"),
    FLUX_KUSTOMIZE("kustomize-controller"),
    FLUX_HELM("helm-controller"),
    KEDA("keda"),
    ARGO_ROLLOUTS("argo-rollouts");

    private final String tool;

    Controller(String tool) {
      this.tool = tool;
    }

    Path built() {
      return TestTools.fetchController(NeedsContainers.TOOLS, tool);
    }
  }

  ControllerProcesses(RunningCluster cluster, Path folder) throws IOException {
    this.admin = cluster.admin();
    this.kubectl =
        new Kubectl(
            cluster.forPeople("real").kubectl(),
            Files.writeString(folder.resolve("kubeconfig"), admin.kubeconfig("real")));
    this.folder = folder;
  }

  void start(Controller controller)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path bin = controller.built().resolve("bin");
    String definitions = "--filename=" + bin.resolveSibling("crds");
    // The definitions are too large for the annotation of a client-side apply.
    kubectl.run("apply", "--server-side", definitions);
    // It fails at once on a definition that has no conditions yet.
    List<String> established = kubectl.command("wait", "--for=condition=Established", definitions);
    assertThat(Await.until(PATIENCE, () -> ProgramOutput.of(established).code() == 0))
        .as("the definitions of %s", controller)
        .isTrue();
    switch (controller) {
      case ARGO_CD -> startArgoCd(bin);
      case FLUX_SOURCE -> startSourceController(bin);
      case FLUX_KUSTOMIZE, FLUX_HELM -> startOfFlux(bin.resolve(controller.tool), "");
      case KEDA -> startKeda(bin);
      case ARGO_ROLLOUTS -> startRollouts(bin);
    }
  }

  @Override
  public void close() {
    running.forEach(ChildProcess::close);
  }

  /** Without its API server, which Tasuki does not use. */
  private void startArgoCd(Path bin) throws IOException {
    kubectl.apply("argocd", ShopFiles.resource("argocd.yaml"));
    Path redis = TestTools.fetchRedis(NeedsContainers.TOOLS);
    int cache = Ports.free();
    launch(
        redis.resolve("redis-server"),
        "argocd",
        Map.of("LD_LIBRARY_PATH", redis.resolve("lib").toString()),
        "--bind 127.0.0.1 --port %d --dir %s".formatted(cache, folder),
        cache);
    String data = Files.createDirectories(folder.resolve("argocd")).toString();
    Map<String, String> settings =
        Map.of(
            "PATH",
            String.join(
                File.pathSeparator,
                String.valueOf(RenderTools.path("helm").getParent()),
                String.valueOf(RenderTools.path("kustomize").getParent()),
                System.getenv("PATH")),
            "ARGOCD_FAKE_IN_CLUSTER",
            "true",
            "ARGOCD_GPG_ENABLED",
            "false",
            "ARGOCD_TLS_DATA_PATH",
            data,
            "ARGOCD_SSH_DATA_PATH",
            data,
            "ARGOCD_PLUGINSOCKFILEPATH",
            data,
            "ARGOCD_ASK_PASS_SOCK",
            data + "/ask-pass.sock");
    int repositories = Ports.free();
    launch(
        bin.resolve("argocd-repo-server"),
        "argocd",
        settings,
        "--address 127.0.0.1 --port %d --metrics-address 127.0.0.1 --metrics-port %d --redis 127.0.0.1:%d --disable-tls"
            .formatted(repositories, Ports.free(), cache),
        repositories);
    int metrics = Ports.free();
    launch(
        bin.resolve("argocd-application-controller"),
        "argocd",
        settings,
        "--repo-server 127.0.0.1:%d --repo-server-plaintext --redis 127.0.0.1:%d --metrics-port %d"
            .formatted(repositories, cache, metrics),
        metrics);
    int probe = Ports.free();
    launch(
        bin.resolve("argocd-applicationset-controller"),
        "argocd",
        settings,
        ("--argocd-repo-server 127.0.0.1:%d --repo-server-plaintext --enable-scm-providers=false"
                + " --metrics-addr 127.0.0.1:%d --webhook-addr 127.0.0.1:%d --probe-addr 127.0.0.1:%d")
            .formatted(repositories, Ports.free(), Ports.free(), probe),
        probe);
  }

  private void startSourceController(Path bin) throws IOException {
    kubectl.run("create", "namespace", FluxDeployer.NAMESPACE);
    startOfFlux(
        bin.resolve("source-controller"),
        " --storage-path %s --storage-addr 127.0.0.1:%2$d --storage-adv-addr 127.0.0.1:%2$d"
            .formatted(Files.createDirectories(folder.resolve("artifacts")), Ports.free()));
  }

  private void startOfFlux(Path program, String more) throws IOException {
    int health = Ports.free();
    launch(
        program,
        FluxDeployer.NAMESPACE,
        Map.of("RUNTIME_NAMESPACE", FluxDeployer.NAMESPACE),
        "--metrics-addr 127.0.0.1:%d --health-addr 127.0.0.1:%d%s"
            .formatted(Ports.free(), health, more),
        health);
  }

  /** Without its metrics server: it scales to and from zero, and its autoscalers get no metrics. */
  private void startKeda(Path bin)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path certificates = Files.createDirectories(folder.resolve("keda"));
    var _ = ServerCertificate.in(certificates);
    Files.copy(certificates.resolve("tls.crt"), certificates.resolve("ca.crt"));
    int health = Ports.free();
    launch(
        bin.resolve("keda"),
        "default",
        Map.of(
            "WATCH_NAMESPACE",
            "",
            "POD_NAMESPACE",
            "default",
            "KEDA_CLUSTER_OBJECT_NAMESPACE",
            "default"),
        ("--cert-dir %s --metrics-bind-address 127.0.0.1:%d --metrics-service-bind-address 127.0.0.1:%d"
                + " --health-probe-bind-address 127.0.0.1:%d")
            .formatted(certificates, Ports.free(), Ports.free(), health),
        health);
  }

  private void startRollouts(Path bin) throws IOException {
    int health = Ports.free();
    launch(
        bin.resolve("rollouts-controller"),
        "default",
        Map.of("POD_NAMESPACE", "default"),
        "--leader-elect=false --metricsport %d --healthzPort %d".formatted(Ports.free(), health),
        health);
  }

  /** Starts a program, and waits until it listens on the port. */
  private void launch(
      Path program, String namespace, Map<String, String> settings, String arguments, int port)
      throws IOException {
    String name = program.getFileName().toString();
    Path home = Files.createDirectories(folder.resolve("homes").resolve(name));
    ObjectNode access = Json.read(admin.kubeconfig("real"), ObjectNode.class);
    access.withObject("/contexts/0/context").put("namespace", namespace);
    SortedMap<String, String> environment = new TreeMap<>(settings);
    environment.put(
        "KUBECONFIG", Files.writeString(home.resolve("kubeconfig"), access.toString()).toString());
    environment.put("HOME", home.toString());
    environment.put("TMPDIR", home.toString());
    environment.put("GOGC", "400");
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    List<String> command =
        Stream.concat(Stream.of(program.toString()), Stream.of(arguments.split(" ", -1))).toList();
    ChildProcess process =
        ChildProcess.start(
            new ChildProcess.Launch(name, command, environment, folder.resolve(name + ".log")));
    running.add(process);
    process.awaitReady(PATIENCE, () -> listens(port));
  }

  private static boolean listens(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException notYet) {
      return false;
    }
  }
}
