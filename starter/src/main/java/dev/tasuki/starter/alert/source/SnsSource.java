package dev.tasuki.starter.alert.source;

import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.sender.PostedJson;
import dev.tasuki.starter.alert.sender.SnsTopics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A message that SNS posts, or puts into a queue. */
final class SnsSource implements AlertSource {
  /** Text may begin with a brace too, as in {@code {job} has failed}. */
  private static final Pattern JSON_OBJECT = Pattern.compile("\\s*+\\{\\s*+[\"}]");

  private final SnsTopics topics;
  private final Function<String, AlertSource> sources;

  SnsSource(Function<String, AlertSource> sources, Outbound outbound) {
    this.topics = new SnsTopics(outbound);
    this.sources = sources;
  }

  @Override
  public Optional<String> authenticate(AlertDelivery post) {
    return Optional.of(topics.verify(post));
  }

  @Override
  public void acknowledge(AlertDelivery post) {
    if (post.json().text("/Type").equals("SubscriptionConfirmation")) {
      topics.confirm(post);
    }
  }

  /** {@code MessageAttributes} are not read: the signature does not cover them. */
  @Override
  public AlertBatch read(AlertDelivery post) {
    PostedJson envelope = post.json();
    String arn = envelope.required("/TopicArn");
    ResourceName topic =
        ResourceName.parse(arn).orElseThrow(() -> envelope.unexpected("/TopicArn", "ARN"));
    String type = envelope.required("/Type");
    String id = envelope.required("/MessageId");
    Instant sent = envelope.time("/Timestamp");
    if (!type.equals("Notification")) {
      return AlertBatch.of(new AlertBuilder("sns", type, id, sent).status(Alert.Status.IGNORED));
    }
    String text = envelope.text("/Message");
    AlertDelivery message = post.carrying(text);
    Optional<AlertSource> content = post.settings().content().map(sources);
    if (content.isPresent()) {
      return content.get().read(message);
    }
    String subject = envelope.text("/Subject");
    AlertBuilder plain =
        new AlertBuilder("sns", subject.isEmpty() ? topic.resource() : subject, id, sent)
            .atAws(topic.account(), topic.region(), List.of(arn))
            .label("topic", topic.resource());
    if (!JSON_OBJECT.matcher(text).lookingAt()) {
      return AlertBatch.of(plain.annotation("summary", text));
    }
    PostedJson json = message.json();
    return AlertBatch.of(ofAws(json, topic.region(), sent).orElseGet(() -> plain.detail(json)));
  }

  /** An alarm, an event, or the detail of one that its service publishes too; else empty. */
  static Optional<AlertBuilder> ofAws(PostedJson message, String region, Instant sent) {
    if (message.text("/messageType").equals("ComplianceChangeNotification")) {
      return Optional.of(ConfigCompliance.alert(message));
    }
    if (message.has("/anomalyId") && message.has("/monitorArn")) {
      return Optional.of(
          CostAnomalies.alert(message, message.required("/accountId"), region, sent));
    }
    if (message.has("/AlarmName")) {
      return Optional.of(CloudWatchAlarms.ofMessage(message, region));
    }
    return message.has("/detail-type")
        ? Optional.of(EventBridgeSource.alert(message))
        : Optional.empty();
  }

  @Override
  public Duration answerWithin() {
    return Duration.ofSeconds(12);
  }
}
