package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Posts that a starter has to refuse. */
record BadPosts(Sandbox sandbox, RealSenders senders, AlertLoad load) {
  StarterApi.Answer signed(String body, String secret, long time) {
    return load.post(
        "signed",
        body.getBytes(UTF_8),
        "X-Grafana-Alerting-Timestamp",
        Long.toString(time),
        "X-Grafana-Alerting-Signature",
        Hashing.hmacSha256(secret.getBytes(UTF_8)).hashString(time + ":" + body, UTF_8).toString());
  }

  /** Each is another post, so that whatever kept them would grow. Two in 200 are large. */
  int refused(int i) {
    String good =
        """
        {"alerts":[{"status":"firing","startsAt":"%s","labels":{"alertname":"grafana-bad","cluster":"prod-a","l%d":"é"}}]}\
        """
            .formatted(Instant.now(), i);
    String sns =
        """
        {"Signature":"","SignatureVersion":"2","TopicArn":"%salarms","Timestamp":"%s","SigningCertURL":"%s/%d.pem"}\
        """
            .formatted(RealSenders.TOPIC, Instant.now(), senders.snsEndpoint(), i);
    long now = Instant.now().getEpochSecond();
    return switch (i % 200 < 2 ? 9 + i % 200 : i % 9) {
      case 0 -> expect(401, "no signature", signed(good, "wrong", now));
      case 1 -> expect(401, "signed time", signed(good, sandbox.alertToken(), now - 400));
      case 2 -> expect(401, "no integration", load.insist("unknown" + i, good));
      case 3 -> expect(401, "not the address", load.insist("topic", sns));
      case 4 -> expect(401, "not among", load.insist("topic", sns.replace("alarms", "t" + i)));
      case 5 ->
          expect(400, "cut off", load.insist("grafana", good.substring(0, good.length() - 1)));
      case 6 ->
          expect(
              400,
              "UTF-8",
              load.post(
                  "grafana",
                  good.getBytes(
                      i % 2 == 0 ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_16)));
      case 7 -> expect(400, "deeply", load.insist("falco", "[".repeat(2_000)));
      case 8 -> expect(400, "not one JSON", load.insist("grafana", good + good));
      case 9 -> expect(413, "1 MiB", load.insist("falco", " ".repeat(1024 * 1024) + good));
      default ->
          expect(
              400,
              "10003 labels",
              load.insist(
                  "grafana",
                  good.replace(
                      "\"cluster\"",
                      IntStream.range(0, 10_000)
                              .mapToObj(n -> "\"" + i + "_" + n + "\":\"\",")
                              .collect(Collectors.joining())
                          + "\"cluster\"")));
    };
  }

  private static int expect(int status, String words, StarterApi.Answer answer) {
    assertThat(answer.status() + answer.body())
        .startsWith(Integer.toString(status))
        .contains(words);
    return status;
  }
}
