package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.e2e.outbound.ClosedNetwork;
import dev.tasuki.e2e.outbound.CompanyProxy;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.SandboxPorts;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Worker, starter and command line in a network namespace whose only way out is a real proxy with a
 * login. They know it from {@code HTTPS_PROXY} alone, and only the proxy resolves the servers.
 */
@OnlyInLongSuite
@Tag(LongSuite.CLUSTER)
final class ClosedNetworkIT {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  @TempDir Path folder;
  private final SortedMap<String, String> variables = new TreeMap<>();

  @Test
  void theMainJobIsDoneAndEveryKindOfClientIsInTheProxysLog() throws Exception {
    assumeTrue(
        ClosedNetwork.isPossible(),
        "this user cannot make namespaces here, or ip or nsenter is missing");
    List<String> names =
        Stream.concat(SandboxBehindProxy.SERVERS.stream(), Stream.of("starter")).toList();
    try (Sandbox sandbox =
            Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")));
        CompanyProxy proxy = new CompanyProxy(folder, names);
        SandboxBehindProxy behind = new SandboxBehindProxy(sandbox, proxy, folder);
        ClosedNetwork network = new ClosedNetwork(folder, proxy.port(), inward(sandbox.ports()))) {
      sandbox.configure(_ -> behind.yaml);
      variables.put(
          "HTTPS_PROXY",
          "http://%s:%s@127.0.0.1:%d"
              .formatted(CompanyProxy.USER, CompanyProxy.PASSWORD, proxy.port()));
      variables.put("NO_PROXY", ".svc,10.0.0.0/8");
      variables.put("TASUKI_OUTBOUND_CERTIFICATE_AUTHORITY", proxy.authority().toString());
      variables.put("TASUKI_SERVER", proxy.https("starter", sandbox.starterUrl()));
      variables.put("TASUKI_TOKEN", sandbox.person(DemoPerson.HANAKO).token());
      try (ChildProcess worker = launch(Program.WORKER, network, sandbox);
          ChildProcess starter = launch(Program.STARTER, network, sandbox)) {
        worker.awaitReady(
            PATIENCE,
            () -> Http.ok(management(sandbox.ports().workerManagement(), "health/ready")));
        starter.awaitReady(
            PATIENCE,
            () -> Http.ok(management(sandbox.ports().starterManagement(), "health/ready")));

        replaceANodeAfterAClick(sandbox);
        useTheRarerClients(sandbox, behind, network);
        assertThat(proxy.tunnelled()).containsExactlyInAnyOrderElementsOf(names);
        loseTheSocket(sandbox);

        assertThat(Files.readString(worker.log()) + Files.readString(starter.log()))
            .doesNotContain(CompanyProxy.PASSWORD);
      }
    }
  }

  private static List<Integer> inward(SandboxPorts ports) {
    return List.of(ports.starter(), ports.starterManagement(), ports.workerManagement());
  }

  private ChildProcess launch(Program program, ClosedNetwork network, Sandbox sandbox) {
    List<String> command =
        new ArrayList<>(
            Installation.at(TestingTasuki.home())
                .command(
                    program, List.of("-Xmx200m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")));
    command.addAll(List.of("--config", sandbox.configuration().toString()));
    return ChildProcess.start(
        new ChildProcess.Launch(
            program.module(),
            network.inside(command),
            variables,
            folder.resolve(program.module() + ".log")));
  }

  private static void replaceANodeAfterAClick(Sandbox sandbox) throws InterruptedException {
    SeenInSlack seen = new SeenInSlack(sandbox);
    await("Socket Mode", seen.slack().socket()::connected);
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    seen.click(seen.as(DemoPerson.TARO), run, ApprovalReference.APPROVE);
    recovery.assertReplacedOnce(recovery.awaitEnd(run));
  }

  private void useTheRarerClients(Sandbox sandbox, SandboxBehindProxy behind, ClosedNetwork network)
      throws IOException {
    String api = sandbox.starterUrl() + "/api/v1/";
    assertThat(
            send(api + "sessions", behind.issuer.token(behind.issuer.claims(Instant.now())), "{}"))
        .contains("hanako");

    Map<String, Object> start =
        Map.of(
            "runbook",
            "node-replace",
            "target",
            "prod-a",
            "mode",
            "dry-run",
            "parameters",
            Map.of("node", Recovery.ofSomeNode(sandbox).node()));
    String started = send(api + "runs", SandboxBehindProxy.CLIENT_TOKEN, Json.write(start));
    await("the call-back of " + started, () -> behind.asked.contains("POST /hook"));

    Map<String, String> forged =
        Map.of(
            "Type",
            "Notification",
            "MessageId",
            "1",
            "TopicArn",
            SandboxBehindProxy.TOPIC,
            "Message",
            "x",
            "Timestamp",
            Instant.now().toString(),
            "SignatureVersion",
            "2",
            "Signature",
            "AAAA",
            "SigningCertURL",
            "https://sns.ap-northeast-1.amazonaws.com/SimpleNotificationService-1a.pem");
    assertThat(
            send(
                sandbox.starterUrl() + "/alerts/topic",
                sandbox.systems().token(),
                Json.write(forged)))
        .as("the certificate was fetched, and the signature judged by it")
        .contains("is not one that SNS made");

    assertThat(
            command(
                network, "incident", "open", "--severity=sev1", "--target=prod-a", "Orders fail"))
        .contains("INC-");
    await(
        "a page",
        () ->
            sandbox.systems().requests().stream()
                .anyMatch(request -> request.path().endsWith("/v2/enqueue")));
    var _ = command(network, "incident", "summary", "1", "--worded");
    assertThat(behind.asked).contains("POST /chat/completions");

    // The main job asks no system, so doctor reads from each.
    String file = sandbox.configuration().toString();
    assertThat(command(network, "doctor", "--only", "worker", "--config", file))
        .containsPattern("systems.alerts: .*through the proxy");
  }

  /** Slack takes the token, and names a port that the proxy cannot reach. */
  private static void loseTheSocket(Sandbox sandbox) {
    int port = sandbox.ports().starterManagement();
    assertThat(send(management(port, "metrics"), "", ""))
        .contains("tasuki_health_problems{part=\"slack.socket\"} 0.0");
    sandbox.slack().fake().socket().reachedAt("wss://slack-socket.corp.test:" + Ports.free());
    sandbox.slack().fake().socket().refresh();
    await(
        "a warning",
        () ->
            send(management(port, "health/ready"), "", "")
                .contains("slack.socket: Socket Mode is not connected (the proxy did not connect"));
    assertThat(send(management(port, "metrics"), "", ""))
        .contains("tasuki_health_problems{part=\"slack.socket\"} 1.0");
  }

  private String command(ClosedNetwork network, String... arguments) {
    ProcessBuilder command = Cli.command(List.of(arguments), variables);
    return ProgramOutput.of(command.command(network.inside(command.command()))).text();
  }

  private static String management(int port, String path) {
    return "http://127.0.0.1:" + port + "/" + path;
  }

  /** A GET where the body is empty. */
  private static String send(String url, String token, String body) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
    if (!body.isEmpty()) {
      request
          .header("Authorization", "Bearer " + token)
          .header("Content-Type", "application/json")
          .header("Idempotency-Key", "once")
          .POST(HttpRequest.BodyPublishers.ofString(body));
    }
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.sendAsync(request.build(), BodyHandlers.ofString()).join().body();
    }
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Await.until(PATIENCE, condition)).as(what).isTrue();
  }
}
