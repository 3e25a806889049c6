package dev.tasuki.e2e.examples;

import static dev.tasuki.runs.view.RunState.DONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.e2e.containers.NeedsContainers;
import dev.tasuki.runbook.runner.RunnerRoles;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.containers.ImageRegistry;
import dev.tasuki.sandbox.controlplane.ApiAccess;
import dev.tasuki.sandbox.controlplane.Logins;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The examples that run in Jobs and pods, on real kubelets. */
@ExtendWith(NeedsContainers.class)
@OnlyInLongSuite
@Tag(LongSuite.SCRIPT_EXAMPLES)
final class ClusterExamplesIT {
  @TempDir private static Path folder;
  @AutoClose private static Sandbox sandbox;
  private static ContainerCluster cluster;
  private static ExampleRuns runs;

  @BeforeAll
  static void start() throws IOException {
    sandbox = Sandbox.prepare(NeedsContainers.sandboxOptions(folder));
    cluster = ContainerCluster.of(sandbox.kubernetes());
    deployStore();
    String image = ImageRegistry.ADDRESS + "/tools@" + cluster.registry().digest("tools:1");
    runs = new ExampleRuns(sandbox);
    runs.configure(
        yaml -> yaml.replaceFirst("registry.example.com\\S+", image),
        "store-console",
        "store-pods",
        "store-data");
    grantRoles();
    sandbox.startApplications();
    cluster.kubectl().awaitCondition("store", "deployment/web", "Available");
  }

  @Test
  void aScriptUsesTheApplicationsCodeAndDatabase() {
    String customer = "山田's \"$(id)\" 商店";
    sql("create table orders (customer, state)");
    // Hexadecimal, because the arguments of a process depend on the machine's locale.
    String name =
        "cast(x'"
            + HexFormat.of().formatHex(customer.getBytes(StandardCharsets.UTF_8))
            + "' as text)";
    sql(
        "insert into orders values (%1$s, 'stuck'), (%1$s, 'sent'), ('other', 'stuck')"
            .formatted(name));

    RunView end = runs.expect(DONE, "orders-requeue", "prod-a", Map.of("customer", customer));

    assertThat(end.results().outputs().get("orders")).hasToString("1");
    assertThat(sql("select group_concat(state) from orders")).contains("queued,sent,stuck");
  }

  @Test
  void aJobCompressesOneMonthOnTheVolume() {
    inWeb("mkdir /data/exports; cd /data/exports; echo a,b | tee 2026-11-30.csv 2026-12-01.csv");

    runs.expect(DONE, "exports-compress", "prod-a", Map.of("month", "2026-11"));

    assertThat(inWeb("cd /data/exports; ls; zcat *.gz").lines())
        .containsExactly("2026-11-30.csv.gz", "2026-12-01.csv", "a,b");
  }

  @Test
  void eachRunningPodLosesItsPagesAndKeepsTheRest() {
    runs.expect(DONE, "page-cache-clear", "prod-a", Map.of());

    assertThat(kubectl("get", "pods", "--selector=app=web", "--output=name").lines())
        .map(pod -> kubectl("exec", pod, "--", "ls", "/cache").strip())
        .containsExactly("logo.png", "logo.png");
  }

  private static void deployStore() {
    kubectl("delete", "namespace", "shop", "--wait=false");
    String node = sandbox.kubernetes().nodes().getFirst().at("/metadata/name").asText();
    kubectl("label", "node", node, "store=here");
    var _ = cluster.node(node).run("mkdir", "-m", "777", "/var/lib/store").ofSuccess();
    String objects = ResourceText.of(ClusterExamplesIT.class, "store.yaml");
    cluster
        .kubectl()
        .apply(
            "store",
            objects.replace("<lib64>", Files.exists(Path.of("/lib64")) ? "/lib64" : "/lib"));
  }

  /** The worker logs in directly, because the sandbox's proxy passes no exec. */
  private static void grantRoles() throws IOException {
    var settings =
        ConfigurationReader.read(sandbox.configuration(), new TreeMap<>())
            .configuration()
            .orElseThrow();
    RunnerRoles roles = RunnerRoles.of(settings.runners().values(), "prod-a").getFirst();
    Logins logins =
        new Logins(
            login("reads", roles.readRole("reads")),
            login("changes", roles.changeRole("changes").orElseThrow()));
    kubectl("create", "role", "typed", "--verb=get,list", "--resource=pods,persistentvolumeclaims");
    kubectl("create", "rolebinding", "typed", "--role=typed", "--serviceaccount=store:reads");
    Files.writeString(sandbox.kubeconfig(), logins.kubeconfig("prod-a"));
  }

  private static ApiAccess login(String name, Map<String, Object> role) {
    cluster.kubectl().apply("store", Json.write(role));
    kubectl("create", "serviceaccount", name);
    kubectl("create", "rolebinding", name, "--role=" + name, "--serviceaccount=store:" + name);
    return new ApiAccess(
        cluster.admin().url(),
        cluster.admin().certificateAuthority(),
        kubectl("create", "token", name).strip());
  }

  private static String sql(String statement) {
    String program = "import sys, store.database as d; print(*d.connect().execute(sys.argv[1]))";
    return kubectl("exec", "deployment/web", "--", "python3", "-c", program, statement);
  }

  private static String inWeb(String script) {
    return kubectl("exec", "deployment/web", "--", "sh", "-ec", script);
  }

  private static String kubectl(String... arguments) {
    return cluster
        .kubectl()
        .run(
            Stream.concat(Stream.of("--namespace=store"), Stream.of(arguments))
                .toArray(String[]::new));
  }
}
