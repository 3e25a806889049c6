package dev.tasuki.sandbox.controlplane;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Http;
import dev.tasuki.values.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Plain requests to the API server, as one identity. */
public final class ApiServer {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int CONFLICT = 409;
  private static final int NOT_FOUND = 404;

  private final ApiAccess access;
  private final HttpClient client;

  public ApiServer(ApiAccess access) {
    this.access = access;
    this.client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(trusting(access.certificateAuthority()))
            .build();
  }

  /** Whether a GET is answered with status 200; no answer is a no. */
  boolean ok(String path) {
    try {
      return send(request(path).GET().build()).statusCode() == 200;
    } catch (UncheckedIOException notYet) {
      return false;
    }
  }

  /**
   * The object or list at a path.
   *
   * @throws IllegalStateException when the answer is another than 200
   */
  JsonNode get(String path) {
    return expect(request(path).GET().build(), false);
  }

  /**
   * Creates an object.
   *
   * @throws IllegalStateException when it was refused
   */
  public JsonNode create(String path, Object object) {
    return expect(post(path, object), false);
  }

  /**
   * Merges into an object, or its subresource.
   *
   * @throws IllegalStateException when it was refused
   */
  JsonNode merge(String path, Object patch) {
    return expect(
        request(path)
            .header("Content-Type", "application/strategic-merge-patch+json")
            .method("PATCH", HttpRequest.BodyPublishers.ofString(Json.write(patch)))
            .build(),
        false);
  }

  /**
   * Replaces an object, or its subresource; false where it is of an older version.
   *
   * @throws IllegalStateException when it was refused
   */
  boolean replace(String path, Object object) {
    HttpRequest request =
        request(path)
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(Json.write(object)))
            .build();
    return !expect(request, true).path("kind").asText().equals("Status");
  }

  /** What is at a path; absent if nothing is. */
  Optional<JsonNode> find(String path) {
    return unlessMissing(request(path).GET().build());
  }

  /** Sends a JSON merge patch; false if nothing is at the path. */
  boolean patch(String path, Object patch) {
    return unlessMissing(
            request(path)
                .header("Content-Type", "application/merge-patch+json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(Json.write(patch)))
                .build())
        .isPresent();
  }

  private Optional<JsonNode> unlessMissing(HttpRequest request) {
    HttpResponse<String> answer = send(request);
    return answer.statusCode() == NOT_FOUND
        ? Optional.empty()
        : Optional.of(read(request, answer, false));
  }

  /** Deletes an object without a grace period. A missing object is not an error. */
  void delete(String path) {
    HttpResponse<String> answer = send(request(path + "?gracePeriodSeconds=0").DELETE().build());
    if (answer.statusCode() / 100 != 2 && answer.statusCode() != NOT_FOUND) {
      throw new IllegalStateException(
          "DELETE %s was answered %d: %s".formatted(path, answer.statusCode(), answer.body()));
    }
  }

  /** Passes a request on as whoever asks; connection and answer are this caller's to judge. */
  HttpResponse<byte[]> pass(HttpRequest.Builder request) throws IOException, InterruptedException {
    return Http.send(client, request.build(), HttpResponse.BodyHandlers.ofByteArray(), PATIENCE);
  }

  /** Creates an object unless there is one of its name. */
  void ensure(String path, Object object) {
    expect(post(path, object), true);
  }

  private HttpRequest post(String path, Object object) {
    return request(path)
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(Json.write(object)))
        .build();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(access.url() + path))
        .header("Authorization", "Bearer " + access.token());
  }

  private JsonNode expect(HttpRequest request, boolean mayExist) {
    return read(request, send(request), mayExist);
  }

  private static JsonNode read(HttpRequest request, HttpResponse<String> answer, boolean mayExist) {
    boolean good = answer.statusCode() >= 200 && answer.statusCode() < 300;
    if (!good && !(mayExist && answer.statusCode() == CONFLICT)) {
      throw new IllegalStateException(
          "%s %s was answered %d: %s"
              .formatted(request.method(), request.uri(), answer.statusCode(), answer.body()));
    }
    try {
      return Json.mapper().readTree(answer.body());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(request.uri() + " was answered with " + answer.body(), e);
    }
  }

  private HttpResponse<String> send(HttpRequest request) {
    try {
      return Http.send(
          client, request, HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8), PATIENCE);
    } catch (IOException e) {
      throw new UncheckedIOException("no answer from " + request.uri(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while asking the API server", e);
    }
  }

  /** Returns a context that trusts only these certificates, which are in PEM. */
  public static SSLContext trusting(String authority) {
    try {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(
                  new ByteArrayInputStream(authority.getBytes(StandardCharsets.UTF_8)))) {
        trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
      }
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, managers.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("cannot trust the API server's certificate", e);
    }
  }
}
