package dev.tasuki.e2e;

import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Gives a sandbox a runbook for each source, and integrations of SNS, SQS and an HMAC. */
final class AlertSetup {
  static final boolean FULL = LongSuite.isRunning();
  static final List<String> SOURCES =
      List.of(
          "alertmanager",
          "grafana",
          "cloudwatch",
          "guardduty",
          "health",
          "eventbridge",
          "falco",
          "datadog",
          "pagerduty");
  static final int LIMIT = 4;
  static final int STORMS = FULL ? 10 : 2;

  private AlertSetup() {}

  static void write(Sandbox sandbox, RealSenders senders, Path folder) throws IOException {
    Path runbooks = Files.createDirectory(folder.resolve("runbooks"));
    Map<String, String> ids =
        new TreeMap<>(
            Map.of("joins", "alertmanager", "sorted", "alertmanager", "killed", "alertmanager"));
    SOURCES.forEach(source -> ids.put(source, source));
    IntStream.range(0, STORMS).forEach(i -> ids.put("storm" + i, "eventbridge"));
    for (var id : ids.entrySet()) {
      Files.writeString(
          runbooks.resolve(id.getKey() + ".yaml"), runbook(id.getKey(), id.getValue()));
    }
    Files.writeString(
        runbooks.resolve("offer.yaml"),
        runbook("offer", "guardduty")
                .replace("start: execute", "start: propose, with: { app: '${alert.name}' }")
                // A runbook that only waits would get no button.
                .replace(
                    "30m }",
                    "1s }, { id: byHand, when: params.app == 'other', ask: { who: ['@owner'], text: Restart it, checklist: [Restarted], within: 1h } }")
            + "parameters: { app: { type: name } }\n");
    String more =
        """

        alerts:
          topic: { source: sns, topics: ["%salarms"], endpoint: "%s", targets: [prod-a], start: execute }
          queue: { source: sqs, queue: "%s", account: prod, tokens: ["file:%s"], targets: [prod-a], start: execute }
          signed: { source: grafana, signing-secrets: ["file:%4$s"], targets: [prod-a] }
        """
            .formatted(
                RealSenders.TOPIC,
                senders.snsEndpoint(),
                senders.queue(),
                sandbox.folder().resolve("secrets/alert-token"));
    Files.writeString(
        sandbox.configuration(),
        Files.readString(sandbox.configuration())
                .replace("runbooks: []", "runbooks: [" + Json.write(runbooks.toString()) + "]")
                .replace("\nalerts:\n", more)
                .replace("\"alert:main\"", "\"alert:main\", \"alert:topic\"")
                .replace("source: eventbridge,", "source: eventbridge, critical-reserve: 1,")
                .replace(sandbox.aws().url(), "http://127.0.0.1:" + sandbox.ports().moto())
                .replaceAll(FULL ? "(?m)^(  prod-b|shipped):.*\n" : "(?m)^  prod-b:.*\n", "")
            + "storms: { runs-per-hour: %d, runbooks: { storm0: { runs-per-hour: %d } } }\n"
                .formatted(LIMIT, LIMIT + 1));
  }

  private static String runbook(String id, String source) {
    return """
    runbook: %s
    title: Watch
    category: node
    owner: "@sre-oncall"
    target: cluster
    triggers: [{ source: %s, when: 'alert.name.startsWith("%1$s")', target: "${alert.account}", start: execute }]
    steps: [{ wait: 30m }]
    """
        .formatted(id, source);
  }
}
