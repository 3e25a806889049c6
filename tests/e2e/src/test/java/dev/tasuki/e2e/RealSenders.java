package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;

/** Senders that Tasuki did not write: SNS and SQS of moto, Prometheus and Alertmanager. */
final class RealSenders implements AutoCloseable {
  static final String REGION = "ap-northeast-1";
  static final String TOPIC = "arn:aws:sns:" + REGION + ":123456789012:";

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Sandbox sandbox;
  private final LoopbackHttp certificates;

  RealSenders(Sandbox sandbox) {
    this.sandbox = sandbox;
    // On one port, moto knows the service of a request only by its credentials.
    certificates =
        LoopbackHttp.start(
            0,
            request ->
                Optional.of(LoopbackHttp.Response.text(200, answer(moto("sns", request.path())))));
    sqs("CreateQueue", Map.of("QueueName", "alerts"));
  }

  String snsEndpoint() {
    return certificates.url();
  }

  String queue() {
    return "http://127.0.0.1:" + sandbox.ports().moto() + "/123456789012/alerts";
  }

  /** Publishes to a topic that has this subscriber. */
  void publish(String topic, String protocol, String endpoint, String message) {
    sns("CreateTopic&Name=" + topic);
    sns("Subscribe&TopicArn=" + TOPIC + topic + "&Protocol=" + protocol + "&Endpoint=" + endpoint);
    sns("Publish&TopicArn=" + TOPIC + topic + "&Message=" + URLEncoder.encode(message, UTF_8));
  }

  void enqueue(String message) {
    sqs("SendMessage", Map.of("QueueUrl", queue(), "MessageBody", message));
  }

  /** Messages that are not deleted. */
  int queued() {
    JsonNode counts =
        sqs("GetQueueAttributes", Map.of("QueueUrl", queue(), "AttributeNames", List.of("All")))
            .path("Attributes");
    return counts.path("ApproximateNumberOfMessages").asInt()
        + counts.path("ApproximateNumberOfMessagesNotVisible").asInt();
  }

  private void sns(String action) {
    answer(
        moto("sns", "/")
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString("Action=" + action)));
  }

  private JsonNode sqs(String action, Map<String, ?> body) {
    return Json.read(
        answer(
            moto("sqs", "/")
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("X-Amz-Target", "AmazonSQS." + action)
                .POST(HttpRequest.BodyPublishers.ofString(Json.write(body)))),
        JsonNode.class);
  }

  private HttpRequest.Builder moto(String service, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + sandbox.ports().moto() + path))
        .header(
            "Authorization",
            "AWS4-HMAC-SHA256 Credential=test/20260101/%s/%s/aws4_request, SignedHeaders=host, Signature=0"
                .formatted(REGION, service));
  }

  private String answer(HttpRequest.Builder request) {
    HttpResponse<String> answer =
        http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer.body();
  }

  /** While {@code meanwhile} runs, a rule of Prometheus fires, and Alertmanager repeats it. */
  void whileFiring(String name, Path folder, Runnable meanwhile) throws IOException {
    ToolsCache tools = TestingTasuki.tools();
    List<Path> programs;
    try {
      programs = List.of(tools.fetchAlertmanager(), tools.fetchPrometheus().prometheus());
    } catch (RunbookException e) {
      programs = Assumptions.abort(e.toString());
    }
    String address = "127.0.0.1:" + Ports.free();
    Path routes =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            """
            route: { receiver: tasuki, group_wait: 0s, group_interval: 1s, repeat_interval: 1s }
            receivers:
              - name: tasuki
                webhook_configs: [{ url: "%s/alerts/main", http_config: { authorization: { credentials: "%s" } } }]
            """
                .formatted(sandbox.starterUrl(), sandbox.alertToken()));
    Files.writeString(
        folder.resolve("rules.yml"),
        "groups: [{ name: a, rules: [{ alert: %s, expr: vector(1) }] }]".formatted(name));
    Path settings =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            """
            global: { evaluation_interval: 1s, external_labels: { cluster: prod-a } }
            rule_files: [rules.yml]
            alerting: { alertmanagers: [{ static_configs: [{ targets: ["%s"] }] }] }
            """
                .formatted(address));
    try (var _ =
            start(
                folder,
                programs.getFirst(),
                "--config.file=" + routes,
                "--storage.path=" + folder,
                "--web.listen-address=" + address,
                "--cluster.listen-address=");
        var _ =
            start(
                folder,
                programs.getLast(),
                "--config.file=" + settings,
                "--storage.tsdb.path=" + folder.resolve("data"),
                "--web.listen-address=127.0.0.1:" + Ports.free(),
                "--rules.alert.resend-delay=1s")) {
      meanwhile.run();
    }
  }

  /** In the program's own folder, where Alertmanager looks for its templates. */
  private static ChildProcess start(Path folder, Path program, String... arguments) {
    String name = String.valueOf(program.getFileName());
    List<String> command =
        new ArrayList<>(
            List.of("sh", "-c", "cd \"${0%/*}\" && exec \"$0\" \"$@\"", program.toString()));
    command.addAll(List.of(arguments));
    return ChildProcess.start(
        new ChildProcess.Launch(name, command, new TreeMap<>(), folder.resolve(name + ".log")));
  }

  @Override
  public void close() {
    certificates.close();
    http.close();
  }
}
