package dev.tasuki.e2e.containers;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.Cli;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code tasuki diagnose} on a noisy shop of nginx, Java and PostgreSQL, whose pods stay Ready. */
@ExtendWith(NeedsContainers.class)
@OnlyInLongSuite
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.CONTAINERS)
final class RealShopIT {
  private static final String HEALTHY = "healthy";
  private static final String READ_ONLY = "read-only";
  private static final String MIGRATED = "migrated";

  @TempDir private static Path folder;
  @AutoClose private static ContainerCluster cluster;
  private static Kubectl kubectl;

  @BeforeAll
  static void open() throws IOException, URISyntaxException, ClassNotFoundException {
    cluster = NeedsContainers.cluster(folder);
    kubectl = cluster.kubectl();
    List<String> shops = List.of(HEALTHY, READ_ONLY, MIGRATED);
    for (String namespace : shops) {
      deploy(kubectl, namespace);
    }
    for (String namespace : shops) {
      kubectl.awaitCondition(namespace, "deployment/web", "Available");
      awaitAnswers(namespace, 409);
    }
  }

  @Test
  @Order(1)
  void mistakesOfCustomersAndAScannerAreNoCause() {
    assertThat(log(HEALTHY, "api", "api")).contains("SEVERE", "duplicate key value");
    assertThat(log(HEALTHY, "web", "nginx")).contains("[error]", "wp-login.php");
    assertThat(diagnose(0, HEALTHY).path("causes")).isEmpty();
  }

  @Test
  @Order(2)
  void aDatabaseThatRefusesWritesIsTheCauseOfItsCallersErrors() {
    execute(
        READ_ONLY,
        "alter system set default_transaction_read_only = on",
        "select pg_reload_conf()");
    awaitAnswers(READ_ONLY, 500);

    JsonNode found = diagnose(1, READ_ONLY);
    assertThat(found.at("/harm/en").asText()).contains("POST /", "has answered 500 since");
    assertThat(found.path("causes")).hasSize(1);
    assertThat(found.at("/causes/0/object").asText()).isEqualTo("Deployment/postgres");
    assertThat(found.at("/causes/0/error").asText()).isEqualTo("postgresql:25006");
  }

  @Test
  @Order(3)
  void aRenamedColumnOutranksTheErrorsThatWereAlwaysThere() {
    execute(MIGRATED, "alter table orders rename total to amount");
    awaitAnswers(MIGRATED, 500);

    JsonNode found = diagnose(1, MIGRATED);
    assertThat(found.at("/harm/en").asText()).startsWith("POST /orders");
    assertThat(found.path("causes")).hasSize(1);
    assertThat(found.at("/causes/0/error").asText()).isEqualTo("postgresql:42703");
    assertThat(found.path("leads").toString()).doesNotContain("does not exist");
  }

  @Test
  @Order(4)
  void aFalseConditionOfACustomResourceIsALeadAndNoCause() {
    kubectl.apply(
        "",
        """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: { name: backups.example.com }
        spec:
          group: example.com
          scope: Namespaced
          names: { kind: Backup, plural: backups }
          versions:
            - name: v1
              served: true
              storage: true
              subresources: { status: {} }
              schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
        """);
    kubectl.awaitCondition("", "crd/backups.example.com", "Established");
    kubectl.apply(
        HEALTHY, "{ apiVersion: example.com/v1, kind: Backup, metadata: { name: daily } }");
    kubectl.run(
        "patch",
        "backup/daily",
        "--namespace=" + HEALTHY,
        "--subresource=status",
        "--type=merge",
        "--patch=status: { conditions: [{ type: Ready, status: 'False', reason: BucketIsFull }] }");

    JsonNode found = diagnose(0, HEALTHY);
    assertThat(found.path("causes")).isEmpty();
    assertThat(found.path("leads").toString()).contains("daily", "BucketIsFull");
  }

  /** How much the command reads in its 12 seconds depends on the machine. It names the rest. */
  @Test
  @Order(5)
  void ofAWholeClusterTheBrokenShopsComeFirstAndWarningsOfNodesTakeNoTimeFromThem() {
    kubectl.apply(
        "default",
        IntStream.range(0, 50).mapToObj(RealShopIT::warningOfANode).collect(joining("---\n")));

    Cli.Said said = run("--all-namespaces");

    JsonNode found = json(said);
    List<String> order = new ArrayList<>();
    found.path("namespaces").forEach(one -> order.add(one.path("namespace").asText()));
    List<String> readInFull =
        Stream.of(READ_ONLY, MIGRATED)
            .filter(order::contains)
            .filter(shop -> !found.path("unread").toString().contains(shop + "/"))
            .toList();
    found.path("skipped").forEach(one -> order.add(one.path("name").asText()));
    assertThat(order.subList(0, order.indexOf("default"))).contains(HEALTHY, READ_ONLY, MIGRATED);
    assertThat(
            found
                .path("namespaces")
                .valueStream()
                .takeWhile(one -> one.path("harmed").asBoolean())
                .map(one -> one.path("namespace").asText()))
        .containsAll(readInFull)
        .isSubsetOf(READ_ONLY, MIGRATED);
    if (!readInFull.isEmpty()) {
      assertThat(said.code()).as(said.text()).isEqualTo(1);
    }
  }

  private static String warningOfANode(int number) {
    return """
    apiVersion: v1
    kind: Event
    metadata: { name: n1.%d }
    involvedObject: { kind: Node, name: n1, uid: n1 }
    source: { component: kubelet, host: n1 }
    type: Warning
    reason: InvalidDiskCapacity
    message: invalid capacity 0 on image filesystem
    """
        .formatted(number);
  }

  private static JsonNode diagnose(int code, String what) {
    Cli.Said said = run(what);
    assertThat(said.code()).as(said.text()).isEqualTo(code);
    return json(said);
  }

  private static Cli.Said run(String what) {
    return Cli.run(List.of("diagnose", what, "--json", "--kubeconfig=" + kubectl.kubeconfig()));
  }

  private static JsonNode json(Cli.Said said) {
    return Json.read(said.text().substring(said.text().indexOf('{')), JsonNode.class);
  }

  private static void execute(String namespace, String... statements) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "exec",
                "--namespace=" + namespace,
                "deployment/api",
                "--",
                "/opt/java/bin/java",
                ShopApi.class.getName()));
    command.addAll(List.of(statements));
    kubectl.run(command.toArray(String[]::new));
  }

  private static void awaitAnswers(String namespace, int status) {
    String answer = "\" " + status + " ";
    assertThat(
            Await.until(
                Duration.ofMinutes(2),
                () ->
                    log(namespace, "web", "nginx")
                            .lines()
                            .filter(line -> line.contains(answer))
                            .count()
                        >= 20))
        .as("twenty answers with %d in %s", status, namespace)
        .isTrue();
  }

  private static String log(String namespace, String workload, String container) {
    return kubectl.run(
        "logs", "--namespace=" + namespace, "deployment/" + workload, "--container=" + container);
  }

  private static Path resource(String name) throws URISyntaxException {
    return Path.of(RealShopIT.class.getResource(name).toURI());
  }

  static void deploy(Kubectl kubectl, String namespace)
      throws IOException, URISyntaxException, ClassNotFoundException {
    Path driver =
        Path.of(
            Class.forName("org.postgresql.Driver")
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
    String shop =
        Files.readString(resource("/shop/shop.yaml"))
            .replace("<lib64>", Files.exists(Path.of("/lib64")) ? "/lib64" : "/lib")
            .replace("<postgresql>", NeedsContainers.TOOLS.fetchPostgresql().toString())
            .replace("<nginx>", TestTools.fetchNginx(NeedsContainers.TOOLS).toString())
            .replace("<java>", System.getProperty("java.home"))
            .replace("<driver>", driver.toString());
    kubectl.apply(namespace, shop);
    kubectl.run(
        "create",
        "configmap",
        "classes",
        "--namespace=" + namespace,
        "--from-file=" + resource("ShopApi.class"));
  }
}
