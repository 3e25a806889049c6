package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.tasuki.activities.hosting.HostingCheckup;
import dev.tasuki.activities.hosting.HostingClusters;
import dev.tasuki.activities.hosting.HostingWarnings;
import dev.tasuki.activities.hosting.ThisMachine;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.sandbox.kubernetes.Manifests;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The worker runs on n1 of the cluster {@code home}, and the starter on n2. Another installation
 * runs on n3. The cluster {@code twin} has the same names, and other UIDs.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HostingWarningsTest {
  private static final Duration PATIENT = Duration.ofMinutes(1);
  private static final Map<String, String> IN_A_POD =
      Map.of(
          "KUBERNETES_SERVICE_HOST", "127.0.0.1",
          "TASUKI_POD_NAMESPACE", "ops",
          "TASUKI_POD_NAME", "worker-5d-a",
          "TASUKI_POD_UID", "home-worker",
          "TASUKI_NODE_NAME", "n1");

  private final FakeKubernetes home = FakeKubernetes.start(0);
  private final FakeKubernetes twin = FakeKubernetes.start(0);
  private Path folder;
  private AccountUnderTest account;
  private TasukiConfiguration configuration;
  private ConfiguredClusters clients;
  private HostingClusters clusters;
  private Instant now = Instant.EPOCH;

  @BeforeAll
  void configure(@TempDir Path temporary) throws IOException {
    folder = temporary;
    account = new AccountUnderTest(folder, AccountUnderTest.ROLES);
    Files.writeString(folder.resolve("home.yaml"), home.kubeconfig("home"));
    Files.writeString(folder.resolve("twin.yaml"), twin.kubeconfig("twin"));
    configuration =
        read(
            """
            accounts: { shop: { id: "123456789012", regions: [eu-west-1] } }
            clusters:
              home: { kubeconfig: home.yaml, account: shop, eks-name: main }
              twin: { kubeconfig: twin.yaml, account: shop, region: eu-north-1, eks-name: main }
            """);
    clients = new ConfiguredClusters(configuration.clusters());
  }

  private TasukiConfiguration read(String text) throws IOException {
    var loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("own.yml"), text), new TreeMap<>());
    return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.problems()));
  }

  @BeforeEach
  void install() throws IOException {
    home.restore(objects("home", "n2"));
    twin.restore(objects("twin", "n2"));
    clusters = seenFrom(IN_A_POD, configuration, clients, PATIENT);
  }

  @AfterAll
  void close() {
    clients.close();
    account.close();
    home.close();
    twin.close();
  }

  private HostingClusters seenFrom(
      Map<String, String> variables,
      TasukiConfiguration settings,
      KubernetesClients through,
      Duration patience) {
    return new HostingClusters(
        new ThisMachine(variables, folder.resolve("no-root"), List.of()),
        settings,
        through,
        patience,
        () -> now);
  }

  private static List<ObjectNode> objects(String cluster, String nodeOfStarter) throws IOException {
    List<ObjectNode> all = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      ObjectNode node = Manifests.node("n" + i, "eu-west-1a", "i-0000000" + i);
      node.put("apiVersion", "v1").put("kind", "Node");
      node.withObject("/metadata/labels")
          .put("eks.amazonaws.com/nodegroup", "g" + i)
          .put("topology.k8s.aws/zone-id", "euw1-az" + i);
      node.withObject("/status")
          .putArray("addresses")
          .addObject()
          .put("type", "InternalIP")
          .put("address", "10.0.0." + i);
      all.add(node);
    }
    all.add(pod(cluster, "worker", "tasuki", "n1"));
    all.add(pod(cluster, "starter", "tasuki", nodeOfStarter));
    all.add(pod(cluster, "other", "staging", "n3"));
    return all;
  }

  private static ObjectNode pod(String cluster, String workload, String release, String node)
      throws IOException {
    return (ObjectNode)
        new YAMLMapper()
            .readTree(
                """
                apiVersion: v1
                kind: Pod
                metadata:
                  { namespace: ops, name: %2$s-5d-a, uid: %1$s-%2$s,
                    labels: { app.kubernetes.io/name: tasuki, app.kubernetes.io/instance: %3$s, pod-template-hash: 5d },
                    ownerReferences: [{ kind: ReplicaSet, name: %2$s-5d, controller: true }] }
                spec: { nodeName: %4$s }
                status: { phase: Running }
                """
                    .formatted(cluster, workload, release, node));
  }

  private static SortedMap<String, Object> map(String fields) throws IOException {
    return Json.tree(new YAMLMapper().readTree("{" + fields + "}"));
  }

  /** The warning, or nothing. The inputs must be ones that the action takes. */
  private String warning(String target, String action, String inputs, String facts)
      throws IOException {
    ActionContract<?, ?> contract = StandardCatalogue.get().find(action).orElseThrow();
    SortedMap<String, Object> input = map(inputs);
    var _ = Inputs.decode(contract, input);
    SortedMap<String, Object> call = new TreeMap<>(Json.tree(account.step().call()));
    call.put("input", input);
    call.put("target", new TargetLookup(configuration).find(target).orElseThrow());
    Look seen = Look.of(map(facts), List.of(Text.literal("an effect")), Fidelity.FULL);

    Look look =
        new HostingWarnings(clusters, account.calls)
            .addedTo(
                seen, contract.facts(input), new Preview(Json.convert(call, ActionCall.class)));

    assertThat(look.facts()).isEqualTo(seen.facts());
    assertThat(look.effects()).startsWith("an effect");
    return String.join("", look.effects().subList(1, look.effects().size()));
  }

  private String drain(String cluster, String node) throws IOException {
    return warning(cluster, "kubernetes.drain-node", "node: " + node, "");
  }

  /** Each row has a value that hits Tasuki, and one that makes its harmless twin. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubernetes.drain-node | node: X | | n1 | n3 | the node n1 (ops/worker-5d-a)
          kubernetes.drain-node | node: X | | n2 | n3 | the node n2 (ops/starter-5d-a)
          kubernetes.taint-node | node: n1, key: a, effect: X | | NoExecute | NoSchedule | the node n1
          kubernetes.delete | kind: Node, name: X, uid: u | | n1 | n3 | the node n1
          kubernetes.delete | kind: Namespace, name: X, uid: u | | ops | shop | ops/starter-5d-a, ops/worker-5d-a
          kubernetes.delete | kind: Pod, namespace: X, name: worker-5d-a, uid: u | | ops | shop | ops/worker-5d-a
          kubernetes.delete | kind: X, namespace: ops, name: worker, uid: u | | Deployment | ConfigMap | ops/worker-5d-a
          kubernetes.force-delete-pod | namespace: ops, pod: X-5d-a, uid: u | | worker | other | ops/worker-5d-a
          kubernetes.quarantine | namespace: ops, pods: [a, X-5d-a], incident: I-1 | | starter | other | ops/starter-5d-a
          kubernetes.restart | kind: Deployment, namespace: ops, name: X | | worker | other | ops/worker-5d-a
          kubernetes.rollout | op: X, kind: Deployment, namespace: ops, name: worker | | undo | pause | ops/worker-5d-a
          kubernetes.scale | kind: Deployment, namespace: ops, name: worker, replicas: X | replicas: 2 | 1 | 3 | ops/worker-5d-a
          helm.rollback | image: helm, namespace: ops, serviceAccount: a, releaseNamespace: ops, release: X, revision: 1 | | tasuki | shop | ops/worker-5d-a
          aws.asg.replace-instance | node: X | | n1 | n3 | the node n1
          aws.ec2.isolate-instance | instanceId: X, cutConnections: true | | i-00000002 | i-00000003 | the instance i-00000002
          aws.ssm.run-command | document: Restart, instanceIds: [X] | | i-00000001 | i-00000003 | the instance i-00000001
          aws.eks.update-cluster | cluster: X, version: "1.35" | | main | second | the cluster home
          aws.eks.update-nodegroup | cluster: main, nodegroup: X, version: "1.35" | | g2 | g3 | the node group g2
          aws.route53.shift | zoneId: Z1, name: a.test, from: {home: 5, twin: 5}, to: {X} | | home: 0, twin: 9 | home: 9, twin: 0 | which the traffic is leaving
          aws.call | service: ec2, operation: X, params: {instanceIds: [i-00000001]} | | RebootInstances | StartInstances | the instance i-00000001
          aws.call | service: ec2, operation: TerminateInstances, params: {instanceIds: [X]} | | i-00000001 | i-00000003 | the instance i-00000001
          aws.call | service: ec2, operation: ModifyInstanceAttribute, params: {instanceId: i-00000001, X} | | groups: [sg-1] | disableApiTermination: {value: true} | the instance
          aws.call | service: eks, operation: UpdateClusterVersion, region: X, params: {name: main, version: "1.35"} | | eu-west-1 | eu-north-1 | the cluster home
          aws.call | service: eks, operation: UpdateNodegroupConfig, params: {clusterName: main, nodegroupName: g1, scalingConfig: {desiredSize: X}} | scalingConfig: {desiredSize: 3} | 2 | 4 | the node group g1
          aws.call | service: arc-zonal-shift, operation: StartZonalShift, params: {resourceIdentifier: "arn:aws:eks:eu-west-1:123456789012:cluster/main", awayFrom: X, expiresIn: 1h, comment: a} | | euw1-az1 | euw1-az3 | the zone euw1-az1
          aws.call | service: arc-region-switch, operation: StartPlanExecution, params: {planArn: "arn:aws:arc-region-switch::123456789012:plan/a:abcdef", targetRegion: eu-west-1, action: X} | | deactivate | activate | home in eu-west-1
          script.run | runner: hosts, script: reboot | place: X | 10.0.0.2 | 10.0.0.3 | runs on 10.0.0.2
          script.run | runner: hosts, script: reboot | place: "X:2222" | n1.example.test | n11.example.test | runs on n1.example.test
          script.run | runner: hosts, script: reboot | place: X | i-00000001 | i-00000003 | runs on i-00000001
          script.run | runner: X, script: reboot | place: localhost | hosts | local | runs on localhost
          script.run | runner: hosts, script: reboot | place: "X" | 127.0.0.1 | 127.0.0.1:2222 | runs on 127.0.0.1
          script.run | runner: hosts, script: reboot | place: localhost, details: "X" | a: b | jump: bastion | runs on localhost
          script.run | runner: pods, script: kill 1 | place: ops/Deployment/X | worker | other | ops/worker-5d-a
          """)
  void aChangeThatHitsTasukiIsWarnedOfAndItsTwinIsNot(
      String action, String inputs, String facts, String hit, String harmless, String reason)
      throws IOException {
    String seen = Objects.toString(facts, "");

    assertThat(warning("home", action, inputs.replace("X", hit), seen.replace("X", hit)))
        .startsWith("can interrupt Tasuki itself: ")
        .contains(reason);
    assertThat(warning("home", action, inputs.replace("X", harmless), seen.replace("X", harmless)))
        .isEmpty();
  }

  @Test
  void aCordonAReadingScriptAndANamesakeInAnotherClusterAreHarmless() throws IOException {
    assertThat(warning("home", "kubernetes.cordon", "node: n1", "")).isEmpty();
    assertThat(warning("home", "script.read", "runner: hosts, script: ls", "place: n1")).isEmpty();
    assertThat(drain("twin", "n1")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"i-00000002, 2, true", "i-00000002, 4, false", "i-00000003, 2, false"})
  void anAutoScalingGroupCountsIfItHasAnInstanceOfTasukiAndShrinks(
      String member, int size, boolean warned) throws IOException {
    account.aws.play(
        """
        answers:
          - operation: autoscaling:DescribeAutoScalingGroups
            answer: { autoScalingGroups: [{ desiredCapacity: 3, instances: [{ instanceId: %s }] }] }
        """
            .formatted(member));
    String inputs =
        "service: autoscaling, operation: SetDesiredCapacity, params: {autoScalingGroupName: web, desiredCapacity: %d}"
            .formatted(size);

    assertThat(warning("shop", "aws.call", inputs, "").contains("group web")).isEqualTo(warned);
  }

  @Test
  void aPodThatHasMovedIsFoundAgain() throws IOException {
    assertThat(drain("home", "n3")).isEmpty();
    home.restore(objects("home", "n3"));
    now = now.plusSeconds(11);

    assertThat(drain("home", "n3")).contains("ops/starter-5d-a");
    assertThat(drain("home", "n2")).isEmpty();
  }

  @Test
  void aClusterThatHangsHoldsUpNoPreview() throws IOException {
    CompletableFuture<Boolean> answers = new CompletableFuture<>();
    KubernetesClients hanging =
        (cluster, identity) -> {
          var _ = answers.join();
          return clients.of(cluster, identity);
        };
    clusters = seenFrom(IN_A_POD, configuration, hanging, Duration.ofMillis(50));

    assertThat(drain("home", "n1")).isEmpty();

    answers.complete(true);
  }

  @Test
  void theLastAnswerCountsWhileTheClusterFails() throws IOException {
    AtomicBoolean down = new AtomicBoolean();
    KubernetesClients failing =
        (cluster, identity) -> {
          if (down.get()) {
            throw new KubernetesClientException("down", 503, null);
          }
          return clients.of(cluster, identity);
        };
    clusters = seenFrom(IN_A_POD, configuration, failing, PATIENT);
    assertThat(drain("home", "n2")).isNotEmpty();
    down.set(true);
    now = now.plusSeconds(11);

    assertThat(drain("home", "n2")).isNotEmpty();
  }

  @Test
  void aWorkerWithInClusterCredentialsKnowsItsOwnNodeWithoutAnyAnswer() throws IOException {
    KubernetesClients refusing =
        (_, _) -> {
          throw new KubernetesClientException("forbidden", 403, null);
        };
    clusters =
        seenFrom(IN_A_POD, read("clusters: { home: { in-cluster: true } }"), refusing, PATIENT);

    assertThat(drain("home", "n1")).contains("ops/worker-5d-a");
    assertThat(drain("home", "n2")).isEmpty();
  }

  @Test
  void outsideKubernetesNoClusterIsAskedAndTheMachineKnowsItself() throws IOException {
    Path root = folder.resolve("root");
    Path firmware = Files.createDirectories(root.resolve("sys/devices/virtual/dmi/id"));
    Files.writeString(firmware.resolve("board_asset_tag"), "i-0000000a\n");
    Files.writeString(
        Files.createDirectories(root.resolve("proc/sys/kernel")).resolve("hostname"), "ops-1\n");
    List<String> asked = new CopyOnWriteArrayList<>();
    clusters =
        new HostingClusters(
            new ThisMachine(Map.of(), root, List.of("10.1.0.1")),
            configuration,
            (cluster, identity) -> {
              asked.add(cluster);
              return clients.of(cluster, identity);
            },
            PATIENT,
            () -> now);

    assertThat(
            warning(
                "shop",
                "aws.ec2.isolate-instance",
                "instanceId: i-0000000a, cutConnections: true",
                ""))
        .contains("i-0000000a");
    for (String host : List.of("ops-1.example.test", "10.1.0.1")) {
      assertThat(warning("shop", "script.run", "runner: hosts, script: reboot", "place: " + host))
          .contains(host);
    }
    assertThat(drain("home", "n1")).isEmpty();
    assertThat(new HostingCheckup(clusters, Library::shipped, Locale.ENGLISH).look()).isEmpty();
    assertThat(asked).isEmpty();
  }

  @Test
  void doctorNamesTheClusterAndTheRunbooksAndFindsNothingWrong() {
    List<Diagnosis> found = new HostingCheckup(clusters, Library::shipped, Locale.ENGLISH).look();

    assertThat(found).extracting(Diagnosis::part).containsExactly("clusters.home");
    assertThat(found).noneMatch(Diagnosis::wrong).noneMatch(Diagnosis::unanswered);
    assertThat(found.getFirst().text())
        .contains("node-replace", "eks-upgrade", "compromised-node-isolate")
        .doesNotContain("db-failover", "cluster-diagnose", "pod-crashloop-recover");
  }
}
