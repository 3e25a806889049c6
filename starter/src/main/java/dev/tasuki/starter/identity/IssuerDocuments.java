package dev.tasuki.starter.identity;

import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.as.AuthorizationServerMetadata;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.policy.ApiSettings.Issuer;
import dev.tasuki.configuration.systems.PrivateUrls;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.ExplainedIoException;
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
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Calls an OpenID provider for its discovery, keys and tokens. That is rare, so no client is kept.
 */
record IssuerDocuments(Outbound outbound) implements ResourceRetriever {
  private static final Duration CONNECT = Duration.ofSeconds(4);
  private static final Duration ANSWER = Duration.ofSeconds(8);
  private static final int LARGEST_BYTES = 256 * 1024;
  private static final int MOST_REDIRECTS = 3;
  private static final Set<String> USED_FIELDS =
      Set.of(
          "issuer",
          "jwks_uri",
          "authorization_endpoint",
          "token_endpoint",
          "token_endpoint_auth_methods_supported");

  private interface Exchange {
    String with(HttpClient http)
        throws IOException, ExecutionException, InterruptedException, TimeoutException;
  }

  @Override
  public Resource retrieveResource(URL first) throws IOException {
    return new Resource(
        exchange(http -> document(http, URI.create(first.toString()))), "application/json");
  }

  static URI discoveryUrl(Issuer issuer) {
    return URI.create(issuer.url().replaceFirst("/$", "") + "/.well-known/openid-configuration");
  }

  /** The discovery document, which must name this issuer. */
  AuthorizationServerMetadata discovery(Issuer issuer) throws IOException {
    try {
      var document = JSONObjectUtils.parse(exchange(http -> document(http, discoveryUrl(issuer))));
      // A mistake in a field that Tasuki does not use must not lock members out.
      document.keySet().retainAll(USED_FIELDS);
      AuthorizationServerMetadata metadata = AuthorizationServerMetadata.parse(document);
      if (!issuer.isSpelled(metadata.getIssuer().getValue())) {
        throw refused("issuer", metadata.getIssuer());
      }
      return metadata;
    } catch (ParseException | IllegalArgumentException e) {
      throw new IOException(discoveryUrl(issuer) + ": " + e.getMessage(), e);
    }
  }

  /** An address from a discovery document. Keys and tokens must not travel in the clear. */
  static URI secure(String field, @Nullable URI url) throws IOException {
    if (url == null || !PrivateUrls.isPrivate(url)) {
      throw refused(field, url);
    }
    return url;
  }

  private static IOException refused(String field, @Nullable Object value) {
    return new ExplainedIoException(Text.of("oidc.discovery", field + "=" + value));
  }

  /** The answer to a token request, whatever its status: a refusal says why in its body. */
  String post(TokenRequest token) throws IOException {
    HTTPRequest form = token.toHTTPRequest();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(form.getURI())
            .header("Content-Type", "application/x-www-form-urlencoded")
            .header("Accept", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(form.getBody()));
    Optional.ofNullable(form.getAuthorization())
        .ifPresent(value -> request.header("Authorization", value));
    return exchange(http -> send(http, request).body());
  }

  private static String document(HttpClient http, URI url)
      throws IOException, ExecutionException, InterruptedException, TimeoutException {
    HttpResponse<String> answer = send(http, HttpRequest.newBuilder(url));
    for (int hop = 0; hop < MOST_REDIRECTS && redirect(answer).isPresent(); hop++) {
      answer = send(http, HttpRequest.newBuilder(redirect(answer).orElseThrow()));
    }
    if (answer.statusCode() != 200) {
      throw new IOException("HTTP " + answer.statusCode());
    }
    return answer.body();
  }

  private String exchange(Exchange exchange) throws IOException {
    HttpClient http = outbound.http(CONNECT);
    try {
      return exchange.with(http);
    } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
      throw new ExplainedIoException(CauseText.of(e), e);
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
        .filter(next ->
            PrivateUrls.isPrivate(next) && next.getScheme().equals(answer.uri().getScheme()));
  }

  private static HttpResponse<String> send(HttpClient http, HttpRequest.Builder request)
      throws ExecutionException, InterruptedException, TimeoutException {
    return http.sendAsync(
            request.build(), BodyHandlers.limiting(BodyHandlers.ofString(), LARGEST_BYTES))
        .get(ANSWER.toMillis(), TimeUnit.MILLISECONDS);
  }
}
