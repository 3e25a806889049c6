package dev.tasuki.activities.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.activities.kubernetes.container.PodWorks;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.ImageRegistry;
import dev.tasuki.sandbox.tools.ToolsCache;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A namespace for each test, on a cluster whose nodes run real containers. The tests of a JVM share
 * that cluster, which ends with it; without root they are skipped.
 */
final class ContainerShop implements BeforeEachCallback, AfterEachCallback {
  private static final Path HOME =
      Path.of(System.getProperty("tasuki.home", "../..")).toAbsolutePath().normalize();
  private static final ToolsCache TOOLS =
      new ToolsCache(HOME, System.getenv(), System.out::println, Locale.ENGLISH);

  private final List<HandlersOnCluster> handlers = new ArrayList<>();
  private String namespace = "";

  private static final class Running {
    private static final ContainerCluster CLUSTER =
        ContainerCluster.start(
            HOME,
            TOOLS,
            Path.of("target", "containers-" + System.getProperty("tasuki.fork", "1")),
            List.of("n1"));
    private static final KubernetesClient CLIENT =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(CLUSTER.admin().kubeconfig("real")))
            .build();
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    Optional<String> lacking = ContainerCluster.unsupported(HOME, TOOLS);
    assumeTrue(lacking.isEmpty(), "Skipped the tests with real containers: " + lacking.orElse(""));
    namespace = Premises.newName(test.getRequiredTestClass());
    client()
        .resource(new NamespaceBuilder().withNewMetadata().withName(namespace).and().build())
        .create();
  }

  @Override
  public void afterEach(ExtensionContext test) {
    handlers.forEach(HandlersOnCluster::close);
    if (!namespace.isEmpty()) {
      client().namespaces().withName(namespace).delete();
    }
  }

  HandlersOnCluster handlers(PodWorks works) {
    handlers.add(HandlersOnCluster.of(Running.CLUSTER.admin(), works));
    return handlers.getLast();
  }

  void enforcePolicies() {
    Running.CLUSTER
        .node("n1")
        .enforcePolicies(
            TestTools.fetchController(TOOLS, "kube-router").resolve("bin/kube-router"));
  }

  KubernetesClient client() {
    return Running.CLIENT;
  }

  String namespace() {
    return namespace;
  }

  /** Of such as {@code app:v1}, by its digest. */
  String pinned(String image) throws IOException {
    String repository = image.substring(0, image.indexOf(':'));
    return image(repository) + "@" + Running.CLUSTER.registry().digest(image);
  }

  String image(String name) {
    return ImageRegistry.ADDRESS + "/" + name;
  }

  void apply(String yaml) {
    Running.CLUSTER.kubectl().apply(namespace, yaml);
  }

  List<Pod> pods() {
    return client().pods().inNamespace(namespace).list().getItems();
  }

  void await(BooleanSupplier condition) {
    assertThat(Await.until(Duration.ofMinutes(3), condition)).as("in time").isTrue();
  }
}
