package dev.tasuki.starter.alert.source;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.sender.PostedJson;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Duration;
import java.util.SortedMap;

/** Alertmanager's webhook. The status of a group says nothing of its members, so each is read. */
class AlertmanagerSource implements AlertSource {
  String version() {
    return "4";
  }

  AlertBuilder alert(PostedJson alert) {
    return alert("alertmanager", "", alert);
  }

  @Override
  public AlertBatch read(AlertDelivery post) {
    return PostedJson.stream(post.body(), this::group);
  }

  private AlertBatch group(JsonParser parser) throws IOException {
    AlertBatch.Gathering alerts = new AlertBatch.Gathering();
    boolean listed = false;
    int truncated = 0;
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      if (parser.nextToken() == JsonToken.START_ARRAY && name.equals("alerts")) {
        listed = true;
        for (int index = 0; parser.nextToken() != JsonToken.END_ARRAY; index++) {
          PostedJson one = new PostedJson(parser.readValueAsTree(), "/alerts/" + index);
          alerts.add(() -> alert(one));
        }
      } else if (name.equals("version") && !version().equals(parser.getText())) {
        throw new PostedJson(parser.readValueAsTree(), "/version").unexpected("", version());
      } else {
        truncated = name.equals("truncatedAlerts") ? parser.getValueAsInt() : truncated;
        parser.skipChildren();
      }
    }
    if (!listed) {
      throw PostedJson.unreadable(Text.of("field.missing", "/alerts"));
    }
    return alerts.done(truncated);
  }

  /** One member of a group; {@code scope} stands before its fingerprint. */
  static AlertBuilder alert(String source, String scope, PostedJson alert) {
    Alert.Status status =
        switch (alert.text("/status")) {
          case "firing" -> Alert.Status.FIRING;
          case "resolved" -> Alert.Status.RESOLVED;
          default -> throw alert.unexpected("/status", "firing|resolved");
        };
    SortedMap<String, String> labels = alert.fields("/labels");
    String fingerprint = alert.text("/fingerprint");
    // Old senders give none; the sender's own is a hash over the labels, too.
    String identity = fingerprint.isEmpty() ? Json.digest(labels) : Bounded.line(fingerprint, 200);
    return new AlertBuilder(source, "", scope + identity, alert.time("/startsAt"))
        .status(status)
        .labels(labels)
        .annotations(alert.fields("/annotations"))
        .link(alert.text("/generatorURL"));
  }

  /** Grafana waits 30 seconds, Alertmanager for its {@code group_interval}. */
  @Override
  public Duration answerWithin() {
    return Duration.ofSeconds(25);
  }

  @Override
  public boolean takesLargePosts() {
    return true;
  }
}
