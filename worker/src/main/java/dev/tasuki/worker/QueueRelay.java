package dev.tasuki.worker;

import com.google.common.base.Suppliers;
import dev.tasuki.activities.aws.AlertQueue;
import dev.tasuki.activities.aws.AlertQueue.QueuedMessage;
import dev.tasuki.activities.aws.ConfiguredAccounts;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.TasukiConfiguration.Integration;
import dev.tasuki.configuration.WorkerSettings;
import dev.tasuki.configuration.alert.AlertSettings.SqsQueue;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.problem.CauseText;
import io.micronaut.context.annotation.Context;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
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
  private static final Duration POST = Duration.ofSeconds(20);
  private static final int PAUSE_SECONDS = 10;

  private final Supplier<HttpClient> http;
  private final ScheduledExecutorService readers;
  private final TasukiConfiguration configuration;
  private final Secrets secrets;
  private final ConfiguredAccounts accounts;
  private final SdkCalls calls;

  QueueRelay(
      TasukiConfiguration configuration,
      Secrets secrets,
      ConfiguredAccounts accounts,
      SdkCalls calls) {
    this.configuration = configuration;
    this.secrets = secrets;
    this.accounts = accounts;
    this.calls = calls;
    this.http = Suppliers.memoize(() -> Outbound.of(configuration, secrets).http(POST));
    this.readers =
        Executors.newScheduledThreadPool(
            configuration.alerts().size(), Thread.ofVirtual().factory());
  }

  @PostConstruct
  void begin() {
    for (Integration integration : configuration.alerts().values()) {
      integration
          .settings()
          .queue()
          .filter(this::served)
          .ifPresent(
              queue -> {
                var _ =
                    readers.scheduleWithFixedDelay(
                        () -> read(integration, new AlertQueue(accounts, calls, queue)),
                        0,
                        PAUSE_SECONDS,
                        TimeUnit.SECONDS);
              });
    }
  }

  private boolean served(SqsQueue queue) {
    return configuration
        .worker()
        .pools()
        .contains(
            Objects.requireNonNull(configuration.accounts().get(queue.account()))
                .pool()
                .orElse(WorkerSettings.DEFAULT_POOL));
  }

  /** Reads until SQS or the starter fails. */
  private void read(Integration integration, AlertQueue queue) {
    URI starter =
        URI.create(
            queue.queue().starter().orElse(configuration.links().starter()).replaceFirst("/$", "")
                + "/alerts/"
                + integration.name());
    try {
      boolean failed = false;
      while (!failed && !readers.isShutdown()) {
        String token = secrets.find(integration.tokens().getFirst()).strip();
        var answers =
            queue.receive().stream()
                .gather(
                    Gatherers.mapConcurrent(
                        10, message -> Map.entry(message, post(starter, token, message))))
                .toList();
        int left =
            queue.delete(
                answers.stream()
                    .filter(answer -> answer.getValue() == 202)
                    .map(Map.Entry::getKey)
                    .toList());
        if (left > 0) {
          LOG.warn(
              "{} messages of {} could not be deleted, and will join their runs",
              left,
              integration.name());
        }
        // A message that cannot be read must not slow down the others.
        failed =
            !answers.stream().map(Map.Entry::getValue).allMatch(Set.of(202, 400, 413)::contains);
      }
    } catch (RuntimeException e) {
      if (!readers.isShutdown()) {
        LOG.warn(
            "the queue of {} cannot be read; next try in {} s: {}",
            integration.name(),
            PAUSE_SECONDS,
            e.getMessage());
      }
    }
  }

  /** The status of the answer; 0 for none. */
  private int post(URI starter, String token, QueuedMessage message) {
    try {
      int status =
          http.get()
              .sendAsync(
                  HttpRequest.newBuilder(starter)
                      .timeout(POST)
                      .header("Authorization", "Bearer " + token)
                      .header("Content-Type", "application/json")
                      .POST(HttpRequest.BodyPublishers.ofString(message.body()))
                      .build(),
                  HttpResponse.BodyHandlers.discarding())
              .join()
              .statusCode();
      if (status != 202) {
        LOG.warn(
            "message {} stays in its queue: {} answers {}; tasuki alerts says why",
            message.id(),
            starter,
            status);
      }
      return status;
    } catch (CompletionException | IllegalArgumentException e) {
      // Only the kind: the complaint about a header would quote the token.
      LOG.warn(
          "message {} stays in its queue: {} was not reached ({})",
          message.id(),
          starter,
          CauseText.of(e));
      return 0;
    }
  }

  @PreDestroy
  void end() {
    readers.shutdownNow();
  }
}
