package dev.tasuki.activities.aws;

import dev.tasuki.activities.aws.call.AwsAccess;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.configuration.alert.AlertSettings.SqsQueue;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.values.error.RunbookException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * A queue of alerts. It is read as the worker's own identity, since the role that reads may not
 * delete.
 */
public record AlertQueue(ConfiguredAccounts accounts, SdkCalls calls, SqsQueue queue) {
  private static final Pattern REGION =
      Pattern.compile("[/.]sqs(?:-fips)?\\.([a-z]{2}(?:-[a-z]+)+-\\d)\\.");

  /** A message, hidden from other readers for a minute. */
  public record QueuedMessage(String id, String receipt, String body) {}

  /** Waits up to 20 seconds for up to ten messages. */
  public List<QueuedMessage> receive() {
    return call(
            "ReceiveMessage",
            Map.of("maxNumberOfMessages", 10, "waitTimeSeconds", 20, "visibilityTimeout", 60))
        .items("messages")
        .stream()
        .map(one ->
            new QueuedMessage(one.text("messageId"), one.text("receiptHandle"), one.text("body")))
        .toList();
  }

  /** Deletes up to ten messages, and gives the number of those that stay. */
  public int delete(List<QueuedMessage> messages) {
    return messages.isEmpty()
        ? 0
        : call(
                "DeleteMessageBatch",
                Map.of(
                    "entries",
                    IntStream.range(0, messages.size())
                        .mapToObj(index ->
                            Map.of(
                                "id", "m" + index, "receiptHandle", messages.get(index).receipt()))
                        .toList()))
            .items("failed")
            .size();
  }

  private AwsAnswer call(String operation, Map<String, ?> params) {
    Account account = accounts.named(queue.account());
    Matcher region = REGION.matcher(queue.url());
    try {
      return calls.outsideRuns(
          AwsCall.of("sqs", operation, params)
              .with("queueUrl", queue.url())
              .within(Duration.ofSeconds(28)),
          new AwsAccess.AwsGrant(
              account.name(),
              region.find() ? region.group(1) : account.regions().getFirst(),
              account.endpoint().map(URI::create),
              accounts.outsideRuns(account, Optional.empty())));
    } catch (SdkException e) {
      throw new RunbookException(AwsFailures.ofCredentials(e), ConfiguredAccounts.reason(e));
    }
  }
}
