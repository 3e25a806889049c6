package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.aws.AwsRequest;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One run with every probe, all knowledge and every way to users, in which two answers are lost.
 */
final class FirstResponseIT {
  private static final String CALL = "connect:StartOutboundVoiceContact";
  private static final String MAIL = "sesv2:SendEmail";

  @Test
  void peopleAreToldOnceWhatTheProbesFound(@TempDir Path folder, @TempDir Path data)
      throws Exception {
    try (LocalPostgres postgres = new LocalPostgres(data);
        DatagramSocket silentDns = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        Sandbox sandbox = TestingTasuki.prepare(folder.resolve("sandbox"))) {
      configure(sandbox, postgres, silentDns.getLocalPort());
      sandbox.startApplications();
      FreezeRequest freeze =
          new FreezeRequest(
              "declare",
              "sale",
              List.of(sandbox.clusterName()),
              List.of(),
              Optional.empty(),
              List.of(),
              "the sale is on",
              UUID.randomUUID().toString());
      Recovery.done(
          sandbox
              .api()
              .post("/api/v1/freezes", sandbox.person(DemoPerson.TARO), Json.write(freeze)));
      Recovery watch = Recovery.watching(sandbox);

      String run =
          ManualStart.execute(
              sandbox,
              "first-response",
              Map.of("web", sandbox.ports().starterManagement(), "database", postgres.port),
              "the shop fails");
      watch.awaitApprovalRequest(run);
      watch.approve(run);
      for (String step : List.of("lost", "lostMail")) {
        HeldStep held =
            watch
                .await(
                    run,
                    "asks about " + step,
                    view -> view.open().held().stream().anyMatch(one -> one.path().endsWith(step)))
                .open()
                .held()
                .getFirst();
        assertThat(held.unknown()).as(held.toString()).isTrue();
        Recovery.done(watch.order(run, DemoPerson.HANAKO, held, WayOn.DONE));
      }
      watch.awaitEnd(run);

      assertThat(sent(sandbox, CALL))
          .extracting(call -> call.at("/Attributes/message").asText())
          .containsExactly("The shop fails.", "The shop fails.");
      assertThat(sent(sandbox, MAIL)).hasSize(2);
      assertThat(
              new String(
                  Base64.getDecoder()
                      .decode(sent(sandbox, MAIL).getFirst().at("/Content/Raw/Data").asText()),
                  UTF_8))
          .contains(
              "To: hanako@example.com, taro@example.com",
              "X-Runbook-Key: tasuki-",
              "channel=C0OPENED1");
      String slack = sandbox.slack().fake().calls().toString();
      assertThat(slack)
          .contains(
              "http true, tcp true, tls false, dns timed out, sql 42, freeze sale, try node-replace, acknowledged true",
              "@ap-northeast-1.amazonses.com");
      try (Frontend temporal = new Frontend(sandbox)) {
        assertThat(slack + temporal.clearHistory(run))
            .contains("aws-secretsmanager/shop-probe")
            .doesNotContain(LocalPostgres.PASSWORD);
      }
      assertThat(SecretSearch.logs(sandbox)).doesNotContain(LocalPostgres.PASSWORD);
    }
  }

  private static List<JsonNode> sent(Sandbox sandbox, String operation) {
    return sandbox.aws().requests().stream()
        .filter(request -> request.operation().equals(operation))
        .map(AwsRequest::parameters)
        .toList();
  }

  private static void configure(Sandbox sandbox, LocalPostgres postgres, int dns)
      throws IOException {
    OwnRunbook.install("first-response", sandbox.folder(), sandbox);
    String probes =
        """
        probes:
          resolvers: { own: { servers: [127.0.0.1], port: %d } }
          allow:
            - { hosts: [127.0.0.1], ports: [%d], certificate-authority: "%s", secrets: [secret:aws-secretsmanager/shop-probe] }
        """
            .formatted(dns, postgres.port, postgres.certificate);
    sandbox.configure(yaml -> yaml.replace("probes:\n  allow:\n", probes));

    sandbox
        .aws()
        .play(
            """
            answers:
              - operation: secretsmanager:GetSecretValue
                when: { SecretId: shop-probe }
                answer: { SecretString: '{"username": "probe", "password": "%s"}' }
            faults:
              - { operation: "connect:DescribeContact", fault: denied, times: 1 }
              - { operation: "%s", fault: lost-answer, skip: 1 }
              - { operation: "%s", fault: lost-answer, skip: 1 }
            """
                .formatted(LocalPostgres.PASSWORD, CALL, MAIL));
  }
}
