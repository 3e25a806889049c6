package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.AwsShape;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.aws.AwsRequest;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One run reads many accounts, regions and services, with a worker in a process of its own. */
@OnlyInLongSuite
@Tag(LongSuite.AWS)
final class ManyAccountsIT {
  private static final List<String> REGIONS =
      List.of("ap-northeast-1", "eu-west-1", "us-east-1", "us-west-2");
  private static final List<String> EIGHT_REGIONS =
      Stream.concat(REGIONS.stream(), Stream.of("eu-west-2", "eu-west-3", "us-east-2", "us-west-1"))
          .toList();
  private static final List<String> ACCOUNTS =
      IntStream.rangeClosed(10, 30).mapToObj(n -> "a" + n).toList();

  /** Taro may do nothing in its environment. */
  private static final String FORBIDDEN = "a30";

  private static final String WAITING =
      """
      runbook: waiting
      title: Wait for a cluster
      category: pod
      owner: "@platform-sre"
      target: account
      steps:
        - id: active
          action: aws.call
          with: { service: eks, operation: DescribeCluster, params: { name: a }, waiter: ClusterActive }
          keep: { status: result.cluster.status }
        - id: load
          action: aws.metric
          with: { namespace: AWS/EKS, metric: Load }
          until: result.found && result.value < 50
          every: 5s
          within: 2m
      outputs: { status: steps.active.status, load: steps.load.value }
      """;

  @TempDir static Path folder;
  @AutoClose private static Sandbox sandbox;

  @BeforeAll
  static void start() throws IOException {
    sandbox =
        Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")));
    Path runbooks = OwnRunbook.runbooksIn(folder, sandbox);
    Files.copy(
        Path.of("src/test/resources/dev/tasuki/e2e/many-accounts.yaml"),
        runbooks.resolve("many-accounts.yaml"));
    Files.writeString(runbooks.resolve("waiting.yaml"), WAITING);
    Files.writeString(runbooks.resolve("many-clients.yaml"), manyClients());
    StringBuilder accounts = new StringBuilder("\naccounts:\n");
    for (String name : ACCOUNTS) {
      // The fake takes a key id of twelve digits for the account.
      Path key = Files.writeString(Files.createTempFile(folder, name, ""), id(name));
      accounts.append(
          "  %s: %s\n"
              .formatted(
                  name,
                  Json.write(
                      Map.of(
                          "id",
                          id(name),
                          "environment",
                          name.equals(FORBIDDEN) ? "staging" : "production",
                          "regions",
                          EIGHT_REGIONS,
                          "endpoint",
                          sandbox.aws().url(),
                          "access-key-id",
                          "file:" + key,
                          "secret-access-key",
                          "file:" + key))));
    }
    sandbox.configure(yaml ->
        yaml.replace("\naccounts:\n", accounts)
            .replace(
                "verbs: [execute],", "verbs: [execute, diagnose], environments: [production],"));
    sandbox.startApplications();
  }

  @AfterEach
  void forget() {
    sandbox.aws().reset();
  }

  private static String id(String account) {
    return account.substring(1).repeat(6);
  }

  private static RunView run(String runbook, Map<String, Object> parameters) {
    String run = ManualStart.execute(sandbox, "a10", runbook, parameters, "an audit");
    RunView view =
        Recovery.watching(sandbox)
            .await(run, "ends", seen -> seen.state().ended() || !seen.open().held().isEmpty());
    assertThat(view.open().held()).isEmpty();
    return view;
  }

  @Test
  void aSlowADeniedAndAForbiddenAccountAreNamedAndTheRestIsThere() {
    sandbox
        .aws()
        .play(
            """
            answers:
              - { operation: eks:ListClusters, answer: { clusters: ["${account}/${region}"] } }
            faults:
              - { operation: eks:ListClusters, account: "111111111111", fault: slow, for: 15s }
              - { operation: eks:ListClusters, account: "121212121212", fault: denied }
              - { operation: eks:ListClusters, account: "131313131313", fault: throttled, times: 6 }
            """);
    List<String> unread = List.of("a11", "a12", FORBIDDEN);
    RunView view = run("many-accounts", Map.of("accounts", ACCOUNTS));
    assertThat(view.results().outputs().get("unread")).isEqualTo(unread);
    assertThat(view.results().outputs())
        .containsEntry(
            "clusters",
            ACCOUNTS.stream()
                .filter(name -> !unread.contains(name))
                .flatMap(name -> REGIONS.stream().map(region -> id(name) + "/" + region))
                .toList());
    assertThat(sandbox.aws().requests())
        .extracting(AwsRequest::account)
        .doesNotContain(id(FORBIDDEN));
    assertThat(Json.write(view))
        .as("whichever region of a11 is first too late")
        .containsAnyOf(REGIONS.stream().map("(a11, %s)"::formatted).toArray(String[]::new))
        .contains("AccessDenied", "may not diagnose");
  }

  @Test
  void aWaiterAndAMetricAreReadUntilTheyHold() {
    sandbox
        .aws()
        .play(
            """
            answers:
              - { operation: eks:DescribeCluster, times: 2, answer: { cluster: { status: CREATING } } }
              - { operation: eks:DescribeCluster, answer: { cluster: { status: ACTIVE } } }
              - { operation: cloudwatch:GetMetricData, times: 1, answer: {} }
              - operation: cloudwatch:GetMetricData
                answer: { MetricDataResults: [{ Timestamps: ["${now}"], Values: [41.5] }] }
            """);
    assertThat(run("waiting", Map.of()).results().outputs())
        .isEqualTo(Map.of("status", "ACTIVE", "load", 41.5));
  }

  @Test
  void aWorkerWith200ClientsStaysBelow512Megabytes() {
    sandbox.aws().answerEverything();
    ChildProcess worker =
        sandbox.processes().stream()
            .filter(process -> String.valueOf(process.log().getFileName()).contains("worker"))
            .findFirst()
            .orElseThrow();
    long before = worker.residentBytes();
    run("many-clients", Map.of());
    System.out.printf(
        "worker: %d MB before, %d MB with 200 clients%n",
        before >> 20, worker.residentBytes() >> 20);
    assertThat(sandbox.aws().requests()).hasSizeGreaterThanOrEqualTo(200);
    assertThat(worker.residentBytes()).isBetween(1L, 512L << 20);
  }

  /**
   * A read of each of the 25 largest services that have one without parameters, in eight regions.
   */
  private static String manyClients() {
    List<Map<String, Object>> reads =
        AwsServices.names().stream()
            .map(AwsServices::of)
            .sorted(Comparator.comparingInt(service -> -service.operationNames().size()))
            .flatMap(service ->
                service.operationNames().stream()
                    .filter(name ->
                        !service.row(name).risk().changes()
                            && service.row(name).refused().isEmpty())
                    .filter(name ->
                        service.shape(service.operation(name).input()).members().stream()
                            .noneMatch(AwsShape.Member::required))
                    .limit(1)
                    .map(name ->
                        Map.<String, Object>of(
                            "id",
                            service.name().replace("-", "") + "Read",
                            "action",
                            "aws.call",
                            "with",
                            Map.of(
                                "service",
                                service.name(),
                                "operation",
                                name,
                                "region",
                                "${region}"))))
            .limit(25)
            .toList();
    Map<String, Object> loop =
        Map.of(
            "id",
            "regions",
            "foreach",
            Map.of("in", EIGHT_REGIONS, "as", "region", "at-most", 4),
            "steps",
            reads);
    return "runbook: many-clients\ntitle: Read many services\ncategory: pod\nowner: '@platform-sre'\ntarget: account\nsteps: "
        + Json.write(List.of(loop))
        + "\n";
  }
}
