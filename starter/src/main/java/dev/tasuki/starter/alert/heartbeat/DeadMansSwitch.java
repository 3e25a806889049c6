package dev.tasuki.starter.alert.heartbeat;

import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Pings an outside service, which calls for help when the pings stop. Thread-safe. */
final class DeadMansSwitch {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final Supplier<String> url;
  private final Outbound outbound;
  private final BooleanSupplier workerPolls;
  private final AtomicBoolean pinging = new AtomicBoolean();
  private volatile Optional<Text> problem = Optional.empty();

  /**
   * @param url is a secret, and read for each ping
   */
  DeadMansSwitch(Supplier<String> url, Outbound outbound, BooleanSupplier workerPolls) {
    this.url = url;
    this.outbound = outbound;
    this.workerPolls = workerPolls;
  }

  /** Pings on a thread of its own, so that the sender of the heartbeat does not wait. */
  void pingSoon() {
    if (pinging.compareAndSet(false, true)) {
      Thread.ofVirtual()
          .name("tasuki-ping")
          .start(() -> {
            try {
              problem = ping();
            } finally {
              pinging.set(false);
            }
          });
    }
  }

  /** Why the last ping was not sent or not taken; absent if it was. */
  Optional<Text> problem() {
    return problem;
  }

  private Optional<Text> ping() {
    try {
      if (!workerPolls.getAsBoolean()) {
        return Optional.of(Text.of("heartbeat.no-worker"));
      }
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(url.get().strip())).timeout(PATIENCE).build();
      try (HttpClient http = outbound.http(PATIENCE)) {
        int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        return status / 100 == 2
            ? Optional.empty()
            : Optional.of(Text.of("heartbeat.answered", status));
      }
    } catch (IllegalArgumentException quotesTheUrl) {
      return Optional.of(Text.of("heartbeat.no-url"));
    } catch (RunbookException e) {
      return Optional.of(e.text());
    } catch (IOException | RuntimeException e) {
      return Optional.of(CauseText.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return problem;
    }
  }
}
