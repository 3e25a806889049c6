package dev.tasuki.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.ContainerNode;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The cluster that the other tests of this package rely on. */
@ExtendWith(NeedsContainers.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.CONTAINERS)
final class ContainerClusterIT {
  @TempDir private static Path folder;
  @AutoClose private static ContainerCluster cluster;
  private static Kubectl kubectl;
  private static List<String> settingsBefore;

  @BeforeAll
  static void start() throws IOException {
    settingsBefore = settingsOfTheMachine();
    cluster = NeedsContainers.cluster(folder);
    kubectl = cluster.kubectl();
  }

  @Test
  void aPodReachesAServiceOnTheOtherNodeByItsName() {
    kubectl.apply(
        "dns",
        pod("web", "n1", "app:v2", "echo $VERSION >/tmp/index.html; exec httpd -f -h /tmp")
            + pod("client", "n2", "tools:1", "until timeout 2 wget -qO- web; do sleep 0.5; done")
            + "{ apiVersion: v1, kind: Service, metadata: { name: web },"
            + " spec: { selector: { app: web }, ports: [{ port: 80 }] } }");

    kubectl.await("dns", "pod/client", pod -> phase(pod).equals("Succeeded"));

    assertThat(kubectl.run("logs", "--namespace=dns", "client")).endsWith("v2\n");
  }

  @Test
  void theKernelKillsAContainerAtItsMemoryLimit() {
    kubectl.apply("memory", pod("greedy", "n1", "app:v1", "exec tail /dev/zero"));

    JsonNode pod = kubectl.await("memory", "pod/greedy", it -> phase(it).equals("Failed"));

    assertThat(pod.at("/status/containerStatuses/0/state/terminated/exitCode").asInt())
        .isEqualTo(137);
  }

  @Test
  void aPullFailsWithTheAnswerOfTheRegistry() {
    kubectl.apply(
        "pulls",
        pod("absent", "n1", "app:v9", "true")
            + pod("private", "n1", "private/app:v1", "true")
            + pod("busy", "n1", "busy/app:v1", "true"));

    assertThat(pullError("absent")).contains("not found");
    assertThat(pullError("private")).containsAnyOf("401 Unauthorized", "pull access denied");
    assertThat(pullError("busy")).contains("429 Too Many Requests");
  }

  @Test
  void aNodeChangesNeitherTheFilesNorTheSettingsOfTheMachine() throws IOException {
    assertThat(cluster.node("n1").run("touch", "/etc/tasuki-test").text()).contains("Read-only");
    assertThat(settingsOfTheMachine()).isEqualTo(settingsBefore);
  }

  @Test
  @OnlyInLongSuite
  void aFullDiskEvictsPods() {
    assertEvicts("disk", ContainerNode::fillDisk, "DiskPressure", "ephemeral-storage");
  }

  @Test
  @OnlyInLongSuite
  void aFullMemoryEvictsPods() {
    assertEvicts("full", ContainerNode::fillMemory, "MemoryPressure", "memory");
  }

  @Test
  @OnlyInLongSuite
  void containersGoOnRunningWhileTheirKubeletIsStopped() {
    kubectl.apply("kubelet", pod("idle", "n2", "app:v1", "sleep 4242"));
    kubectl.awaitCondition("kubelet", "pod/idle", "Ready");

    cluster.nodeReady("n2", false);
    assertThat(cluster.node("n2").run("busybox", "ps").ofSuccess()).contains("sleep 4242");
    cluster.nodeReady("n2", true);

    kubectl.awaitCondition("kubelet", "pod/idle", "Ready");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void nothingIsLeftOfItAfterSigkill() {
    ProcessHandle owner = ProcessHandle.of(cluster.pid()).orElseThrow();
    List<ProcessHandle> processes = owner.descendants().toList();
    assertThat(processes).anyMatch(one -> one.info().command().orElse("").endsWith("/kubelet"));
    assertThat(cgroups()).isNotEmpty();
    assertThat(disks()).hasSize(2);

    owner.destroyForcibly();

    var _ = Await.until(Duration.ofMinutes(1), () -> cgroups().isEmpty() && disks().isEmpty());
    assertThat(cgroups()).isEmpty();
    assertThat(disks()).isEmpty();
    assertThat(processes).noneMatch(one -> one.info().command().isPresent());
  }

  private static void assertEvicts(
      String namespace, Consumer<ContainerNode> fill, String condition, String resource) {
    kubectl.apply(namespace, pod("victim", "n2", "app:v1", "trap exit TERM; sleep 999 & wait"));
    kubectl.awaitCondition(namespace, "pod/victim", "Ready");

    fill.accept(cluster.node("n2"));

    kubectl.awaitCondition("", "node/n2", condition);
    JsonNode pod =
        kubectl.await(
            namespace, "pod/victim", it -> it.at("/status/reason").asText().equals("Evicted"));
    assertThat(pod.at("/status/message").asText()).contains("low on resource: " + resource);
    cluster.node("n2").relieve();
    kubectl.awaitCondition("", "node/n2", condition + "=False");
  }

  private static String pod(String name, String node, String image, String script) {
    return """
    apiVersion: v1
    kind: Pod
    metadata: { name: %1$s, labels: { app: %1$s } }
    spec:
      nodeName: %2$s
      restartPolicy: Never
      containers:
        - name: main
          image: 127.0.0.1:5000/%3$s
          command: [sh, -c, "%4$s"]
          resources: { requests: { memory: "0" }, limits: { memory: 32Mi } }
    ---
    """
        .formatted(name, node, image, script);
  }

  private static String phase(JsonNode pod) {
    return pod.at("/status/phase").asText();
  }

  private static String pullError(String pod) {
    String message = "/status/containerStatuses/0/state/waiting/message";
    return kubectl
        .await("pulls", "pod/" + pod, it -> it.at(message).isTextual())
        .at(message)
        .asText();
  }

  /** What a kubelet and kube-proxy set when nothing confines them. */
  private static List<String> settingsOfTheMachine() throws IOException {
    return List.of(
        Files.readString(Path.of("/proc/sys/vm/overcommit_memory")),
        Files.readString(Path.of("/proc/sys/kernel/panic")),
        Files.readString(Path.of("/proc/sys/kernel/hostname")),
        Files.readString(Path.of("/proc/sys/net/ipv4/ip_forward")),
        Files.readString(Path.of("/proc/sys/net/ipv4/conf/all/route_localnet")));
  }

  private static List<String> cgroups() {
    return lines(
            "find", "/sys/fs/cgroup", "-maxdepth", "2", "-name", "tasuki-nodes-" + cluster.pid())
        .stream()
        .filter(line -> line.startsWith("/"))
        .toList();
  }

  private static List<String> disks() {
    return lines("losetup", "--all").stream()
        .filter(line -> line.contains("-" + cluster.pid() + "-"))
        .toList();
  }

  private static List<String> lines(String... command) {
    return ProgramOutput.of(List.of(command)).text().lines().toList();
  }
}
