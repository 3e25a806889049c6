package dev.tasuki.starter.library.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.FollowedBranch;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends the two requests of Git that only read, with the starter's own token. */
final class GitHttp implements AutoCloseable {
  static final int MOST_MEBIBYTES = 16;
  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final Duration LONGEST = Duration.ofSeconds(30);

  private final FollowedBranch branch;
  private final Secrets secrets;
  private final HttpClient client;

  /** A commit is too large to be read, so that asking again is of no use. */
  static final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  GitHttp(FollowedBranch branch, Outbound outbound, Secrets secrets) {
    this.branch = branch;
    this.secrets = secrets;
    this.client =
        outbound.http(
            CONNECT, branch.repository().system().setting("certificate-authority").map(Path::of));
  }

  byte[] capabilities() throws IOException {
    return send(request("/info/refs?service=git-upload-pack").GET());
  }

  byte[] command(byte[] body) throws IOException {
    return send(
        request("/git-upload-pack")
            .header("Content-Type", "application/x-git-upload-pack-request")
            .header("Accept", "application/x-git-upload-pack-result")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
  }

  /** The token is read each time, so that it can be rotated. */
  private HttpRequest.Builder request(String path) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(branch.repository().gitUrl() + path))
            .header("Git-Protocol", "version=2")
            .header("User-Agent", "git/tasuki");
    branch
        .token()
        .map(token -> branch.repository().gitUser() + ":" + secrets.find(token))
        .map(login -> Base64.getEncoder().encodeToString(login.getBytes(UTF_8)))
        .ifPresent(login -> request.header("Authorization", "Basic " + login));
    return request;
  }

  private byte[] send(HttpRequest.Builder request) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    CompletableFuture<HttpResponse<Void>> exchange =
        client.sendAsync(
            request.timeout(LONGEST).build(),
            HttpResponse.BodyHandlers.ofByteArrayConsumer(
                part -> part.ifPresent(bytes -> append(body, bytes))));
    HttpResponse<Void> answer = await(exchange);
    if (answer.statusCode() != 200) {
      throw new RunbookException(
          RunbookError.RUNBOOKS_REFUSED,
          List.of(401, 403, 404).contains(answer.statusCode())
              ? Text.of("branch.git.denied", answer.statusCode())
              : Text.of("branch.git.status", answer.statusCode()));
    }
    if (!answer.headers().firstValue("Content-Type").orElse("").startsWith("application/x-git-")) {
      throw new RunbookException(
          RunbookError.RUNBOOKS_REFUSED, Text.of("git.no-server", branch.repository().gitUrl()));
    }
    return body.toByteArray();
  }

  private static void append(ByteArrayOutputStream body, byte[] bytes) {
    if (body.size() + bytes.length > MOST_MEBIBYTES << 20) {
      throw new UncheckedIOException(new TooLargeException());
    }
    body.writeBytes(bytes);
  }

  /** The timeout of a request ends when the headers have come, so the body is timed here. */
  private static HttpResponse<Void> await(CompletableFuture<HttpResponse<Void>> exchange)
      throws IOException {
    try {
      return exchange.get(LONGEST.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      for (Throwable cause : Throwables.getCausalChain(e)) {
        if (cause instanceof TooLargeException large) {
          throw large;
        }
      }
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new HttpTimeoutException("request timed out");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
