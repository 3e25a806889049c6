package dev.tasuki.e2e.matrix;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Asks the ledger, from a worker's process. */
final class LedgerCaller {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String url;

  LedgerCaller(String url) {
    this.url = url;
  }

  /** Its answer. */
  String send(Ask ask, Duration timeout) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + ask.uri()))
            .timeout(timeout)
            .POST(BodyPublishers.noBody())
            .build();
    try {
      HttpResponse<String> answer = HTTP.send(request, BodyHandlers.ofString());
      if (answer.statusCode() == Ledger.REFUSED) {
        throw new RunbookException(
            RunbookError.TARGET_DENIED, "the ledger refuses " + ask.entry().name());
      }
      if (answer.statusCode() != 200) {
        throw new UncheckedIOException(new IOException("the ledger said " + answer.statusCode()));
      }
      return answer.body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new IOException("interrupted", e));
    }
  }
}
