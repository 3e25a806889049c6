package dev.tasuki.worker.relay;

import dev.tasuki.activities.aws.AlertQueue;
import dev.tasuki.activities.aws.AlertQueue.QueuedMessage;
import dev.tasuki.activities.aws.ConfiguredAccounts;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.AlertSettings.SqsQueue;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.targets.Pools;
import dev.tasuki.workflows.failover.SideWatch;
import io.micronaut.context.annotation.Context;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the messages of SQS queues to the starter, which has no credentials of the accounts. A
 * message is deleted only once the starter has taken it.
 */
@Context
final class QueueRelay {
  private static final Logger LOG = LoggerFactory.getLogger(QueueRelay.class);

  private static final int PAUSE_SECONDS = 10;

  private final AlertPosts posts;
  private final RepeatedReads<Integration> readers =
      new RepeatedReads<>(
          integration -> () -> read(integration), _ -> Duration.ofSeconds(PAUSE_SECONDS));
  private final TasukiConfiguration configuration;

  private final ConfiguredAccounts accounts;
  private final SdkCalls calls;
  private final SideWatch side;

  QueueRelay(
      TasukiConfiguration configuration,
      Secrets secrets,
      ConfiguredAccounts accounts,
      SdkCalls calls,
      SideWatch side) {
    this.side = side;
    this.configuration = configuration;

    this.accounts = accounts;
    this.calls = calls;
    this.posts = new AlertPosts(configuration, secrets);
  }

  @PostConstruct
  void begin() {
    configuration.live().onChange(_ -> follow());
    follow();
  }

  private synchronized void follow() {
    readers.keepOnly(
        configuration.alerts().values().stream()
            .filter(one -> one.settings().queue().filter(this::served).isPresent())
            .toList());
  }

  private boolean served(SqsQueue queue) {
    return configuration
        .worker()
        .pools()
        .contains(
            Objects.requireNonNull(configuration.accounts().get(queue.account()))
                .pool()
                .orElse(Pools.DEFAULT));
  }

  /** Reads until SQS or the starter fails. */
  private void read(Integration integration) {
    AlertQueue queue =
        new AlertQueue(accounts, calls, integration.settings().queue().orElseThrow());
    try {
      boolean failed = false;
      while (!failed && readers.isWanted(integration) && side.standingBy().isEmpty()) {

        var answers =
            queue.receive().stream()
                .gather(
                    Gatherers.mapConcurrent(
                        10, message -> Map.entry(message, post(integration, queue, message))))
                .toList();
        int left =
            queue.delete(
                answers.stream()
                    .filter(answer -> answer.getValue() == AlertPosts.ACCEPTED)
                    .map(Map.Entry::getKey)
                    .toList());
        if (left > 0) {
          LOG.warn(
              "{} messages of {} could not be deleted, and will join their runs",
              left,
              integration.name());
        }
        // A message that cannot be read must not slow down the others.
        failed = !answers.stream().map(Map.Entry::getValue).allMatch(AlertPosts::isFinal);
      }
    } catch (RuntimeException e) {
      if (readers.isWanted(integration)) {
        LOG.warn(
            "the queue of {} cannot be read; next try in {} s: {}",
            integration.name(),
            PAUSE_SECONDS,
            e.getMessage());
      }
    }
  }

  private int post(Integration integration, AlertQueue queue, QueuedMessage message) {
    return posts.post(
        integration,
        queue.queue().starter(),
        message.body(),
        "message " + message.id() + " stays in its queue");
  }

  @PreDestroy
  void end() {
    readers.close();
  }
}
