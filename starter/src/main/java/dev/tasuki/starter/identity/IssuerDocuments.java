package dev.tasuki.starter.identity;

import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.systems.PrivateUrls;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Fetches the discovery and the keys of an OpenID provider. That is rare, so no client is kept. */
record IssuerDocuments(Outbound outbound) implements ResourceRetriever {
  private static final Duration CONNECT = Duration.ofSeconds(4);
  private static final Duration ANSWER = Duration.ofSeconds(8);
  private static final int LARGEST_BYTES = 256 * 1024;
  private static final int MOST_REDIRECTS = 3;

  @Override
  public Resource retrieveResource(URL first) throws IOException {
    HttpClient http = outbound.http(CONNECT);
    try {
      HttpResponse<String> answer = get(http, URI.create(first.toString()));
      for (int hop = 0; hop < MOST_REDIRECTS && redirect(answer).isPresent(); hop++) {
        answer = get(http, redirect(answer).orElseThrow());
      }
      if (answer.statusCode() != 200) {
        throw new IOException("HTTP " + answer.statusCode());
      }
      return new Resource(answer.body(), "application/json");
    } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
      throw new IOException(CauseText.of(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      http.shutdownNow();
    }
  }

  private static Optional<URI> redirect(HttpResponse<String> answer) {
    return answer
        .headers()
        .firstValue("Location")
        .filter(_ -> answer.statusCode() / 100 == 3)
        .map(answer.uri()::resolve)
        .filter(
            next ->
                PrivateUrls.isPrivate(next) && next.getScheme().equals(answer.uri().getScheme()));
  }

  private static HttpResponse<String> get(HttpClient http, URI url)
      throws ExecutionException, InterruptedException, TimeoutException {
    return http.sendAsync(
            HttpRequest.newBuilder(url).build(),
            BodyHandlers.limiting(BodyHandlers.ofString(), LARGEST_BYTES))
        .get(ANSWER.toMillis(), TimeUnit.MILLISECONDS);
  }
}
