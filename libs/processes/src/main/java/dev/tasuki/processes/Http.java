package dev.tasuki.processes;

import dev.tasuki.values.time.LoadAwareDeadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Requests to the servers of this machine, which are as slow as the machine is busy. */
public final class Http {
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final Duration FOR_A_POST = Duration.ofSeconds(30);
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private Http() {}

  /**
   * As {@link HttpClient#send}.
   *
   * @param patience on an idle machine
   */
  public static <T> HttpResponse<T> send(
      HttpClient client, HttpRequest request, HttpResponse.BodyHandler<T> body, Duration patience)
      throws IOException, InterruptedException {
    CompletableFuture<HttpResponse<T>> answer = client.sendAsync(request, body);
    try {
      return LoadAwareDeadline.after(patience).await(answer);
    } catch (TimeoutException e) {
      throw new HttpTimeoutException(request.method() + " " + request.uri().getPath());
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } finally {
      answer.cancel(true);
    }
  }

  /** Posts JSON, and throws unless the answer is 200. */
  public static void post(String url, String json) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json))
            .build();
    HttpResponse<String> answer;
    try {
      answer = send(CLIENT, request, HttpResponse.BodyHandlers.ofString(), FOR_A_POST);
    } catch (IOException e) {
      throw new UncheckedIOException("no answer from " + url, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for " + url, e);
    }
    if (answer.statusCode() != 200) {
      throw new IllegalStateException(url + " answers " + answer.body());
    }
  }

  /** Whether a GET is answered with status 200; a refused connection is a no. */
  public static boolean ok(String url) {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
    try {
      return send(CLIENT, request, HttpResponse.BodyHandlers.discarding(), PATIENCE).statusCode()
          == 200;
    } catch (IOException notYet) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for a server", e);
    }
  }
}
