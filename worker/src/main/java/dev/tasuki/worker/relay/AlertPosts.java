package dev.tasuki.worker.relay;

import com.google.common.base.Suppliers;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.problem.CauseText;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts to the starter's route of an integration, as a sender outside would. */
final class AlertPosts {
  static final int ACCEPTED = 202;

  private static final Logger LOG = LoggerFactory.getLogger(AlertPosts.class);
  private static final Duration POST = Duration.ofSeconds(30);

  private final Supplier<HttpClient> http;
  private final TasukiConfiguration configuration;
  private final Secrets secrets;

  AlertPosts(TasukiConfiguration configuration, Secrets secrets) {
    this.configuration = configuration;
    this.secrets = secrets;
    this.http = Suppliers.memoize(() -> Outbound.of(configuration.outbound(), secrets).http(POST));
  }

  /** Whether sending the same again would change nothing. */
  static boolean isFinal(int status) {
    return status == ACCEPTED || status == 400 || status == 413;
  }

  /**
   * The status of the answer; 0 for none.
   *
   * @param starter its base URL; absent for {@code links.starter}
   * @param what is sent, for the log
   */
  int post(Integration integration, Optional<String> starter, String body, String what) {
    URI route =
        URI.create(
            starter.orElse(configuration.links().starter()).replaceFirst("/$", "")
                + "/alerts/"
                + integration.name());
    String token = secrets.find(integration.tokens().getFirst()).strip();
    Optional<String> header = integration.settings().tokenHeader();
    try {
      HttpRequest request =
          HttpRequest.newBuilder(route)
              .timeout(POST)
              .header(
                  header.orElse("Authorization"), header.isPresent() ? token : "Bearer " + token)
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build();
      int status =
          http.get().sendAsync(request, HttpResponse.BodyHandlers.discarding()).join().statusCode();
      if (status != ACCEPTED) {
        LOG.warn("{}: {} answers {}; tasuki alerts says why", what, route, status);
      }
      return status;
    } catch (CompletionException | IllegalArgumentException e) {
      // Only the kind: the complaint about a header would quote the token.
      LOG.warn("{}: {} was not reached ({})", what, route, CauseText.of(e));
      return 0;
    }
  }
}
