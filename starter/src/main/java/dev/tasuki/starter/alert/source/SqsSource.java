package dev.tasuki.starter.alert.source;

import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.sender.PostedJson;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.function.Function;

/** Parses a message that a worker received from SQS. The queue's policy controls who may send. */
record SqsSource(Function<String, AlertSource> sources) implements AlertSource {
  @Override
  public AlertBatch read(AlertDelivery post) {
    PostedJson message = post.json();
    if (message.has("/TopicArn") && message.has("/Type")) {
      return sources.apply("sns").read(post);
    }
    return post.settings()
        .content()
        .map(name -> sources.apply(name).read(post))
        .or(() -> SnsSource.ofAws(message, "", post.received()).map(AlertBatch::of))
        .orElseThrow(() -> PostedJson.unreadable(Text.of("sqs.unknown-content")));
  }

  @Override
  public Duration answerWithin() {
    return Duration.ofSeconds(12);
  }
}
