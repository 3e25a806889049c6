package dev.tasuki.activities.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.dispatch.AuditIds;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okhttp3.RequestBody;

/** Builds a request to a configured system, and sends it as a read or a change. Not thread-safe. */
public final class SystemRequest {
  private static final int MOST_MEBIBYTES = 4;
  private static final int REDIRECTS = 3;
  private static final Pattern WEB_PAGE = Pattern.compile("(?i)\\s*<(!doctype html|html)");

  /** How Jira refuses what an anonymous user may not see or do. */
  private static final Set<Integer> ANONYMOUS = Set.of(400, 404);

  private final SystemClient client;
  private final String method;
  private final HttpUrl.Builder url;
  private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private byte[] body = new byte[0];
  private Optional<Duration> ownLimit = Optional.empty();
  private Signing signing = (_, _, _, _) -> Map.of();

  /** Supplies the authentication headers of a request. */
  @FunctionalInterface
  public interface Signing {
    /** {@code change} is the attempt that sends a change, and is empty for a read. */
    Map<String, String> headers(String method, URI url, byte[] body, Optional<Attempt> change);
  }

  SystemRequest(SystemClient client, String method, HttpUrl.Builder url) {
    this.client = client;
    this.method = method;
    this.url = url;
    headers.put("Accept", "application/json");
  }

  public SystemRequest query(String name, Object value) {
    url.addQueryParameter(name, value.toString());
    return this;
  }

  public SystemRequest header(String name, String value) {
    headers.put(name, value);
    return this;
  }

  public SystemRequest json(Object value) {
    body = Json.write(value).getBytes(UTF_8);
    return header("Content-Type", "application/json");
  }

  public SystemRequest form(Map<String, String> fields) {
    body =
        new TreeMap<>(fields)
            .entrySet().stream()
                .map(field ->
                    URLEncoder.encode(field.getKey(), UTF_8)
                        + "="
                        + URLEncoder.encode(field.getValue(), UTF_8))
                .collect(Collectors.joining("&"))
                .getBytes(UTF_8);
    return header("Content-Type", "application/x-www-form-urlencoded");
  }

  public SystemRequest bytes(byte[] content) {
    body = content.clone();
    return this;
  }

  /** For a change whose contract gives a request more time than others have. */
  public SystemRequest within(Duration limit) {
    ownLimit = Optional.of(limit);
    return this;
  }

  public SystemRequest signedBy(Signing signer) {
    signing = signer;
    return this;
  }

  /**
   * Sends what changes nothing. Redirects are followed while scheme, host and port stay the same.
   *
   * @throws SystemFailure unless the answer is 2xx, and JSON or empty
   */
  public SystemAnswer read() {
    return client.inTurn(() -> {
      HttpUrl to = url.build();
      for (int hops = 0; ; hops++) {
        Request request = built(to);
        OutboundHttp.Received received = send(request);
        Optional<HttpUrl> next = redirect(to, received);
        if (next.isEmpty() || hops == REDIRECTS) {
          return answer(request, received, false);
        }
        to = next.get();
      }
    });
  }

  /** Like {@link #read}, but returns empty if the resource is not found. */
  public Optional<SystemAnswer> find() {
    try {
      return Optional.of(read());
    } catch (SystemFailure e) {
      if (e.is(RunbookError.TARGET_NOT_FOUND)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Fences, and sends a change once. Throws as {@link #read} does. */
  public SystemAnswer change(Attempt attempt) {
    return change(attempt, request -> answer(request, send(request), true));
  }

  /**
   * Reads from an API that may answer with anything. No redirect is followed.
   *
   * @param orNotFound whether 404 and 410 are answers
   * @throws SystemFailure unless the answer is 2xx
   */
  public RawAnswer readOnce(boolean orNotFound) {
    return client.inTurn(() -> raw(built(url.build()), orNotFound, false));
  }

  /** Likewise fences, and sends a change. */
  public RawAnswer changeOnce(Attempt attempt, boolean orNotFound) {
    return change(attempt, request -> raw(request, orNotFound, true));
  }

  /**
   * Fetches up to so many mebibytes of any content. No redirect is followed.
   *
   * @throws SystemFailure unless the answer is 2xx and whole
   */
  public OutboundHttp.Bytes download(Duration limit, int mebibytes) {
    return client.inTurn(() -> transfer(built(url.build()), limit, mebibytes));
  }

  /** Like {@link #download}, but a redirect and a demand to log in (401) are answers too. */
  public OutboundHttp.Bytes downloadOrReferral(Duration limit, int mebibytes) {
    Request request = built(url.build());
    OutboundHttp.Bytes got =
        client.inTurn(
            () -> sent(() -> client.http().sendForBytes(request, limit, mebibytes << 20)));
    return got.status() / 100 == 3 || got.status() == 401 ? got : whole(request, got, mebibytes);
  }

  /**
   * Reads a text for which the system redirects to a signed address, which may be on another host.
   * That host gets none of this request's headers.
   *
   * @throws SystemFailure unless there is such an address, and it gives the whole text
   */
  public String readLinkedText(int mebibytes) {
    Request request = built(url.build());
    KnownSecrets secrets = client.secretsWith(request.headers());
    OutboundHttp.Received received = client.inTurn(() -> send(request));
    if (received.status() >= 400) {
      throw HttpFailures.of(
          client.name(),
          received.status(),
          received.headers(),
          received.cut() ? "" : secrets.removedFrom(received.text()));
    }
    HttpUrl link =
        Optional.ofNullable(received.headers().get("Location"))
            .map(request.url()::resolve)
            .filter(to -> to.isHttps() || !request.isHttps())
            .orElseThrow(() -> HttpFailures.unexpected(client.name(), "Location"));
    SystemRequest linked =
        new SystemRequest(client, "GET", link.newBuilder()).header("Accept", "*/*");
    return secrets.removedFromData(linked.download(client.limit(), mebibytes).body().utf8());
  }

  /** As {@link #download}, but it fences, and sends a change of any content. */
  public OutboundHttp.Bytes upload(Attempt attempt) {
    return change(attempt, request -> transfer(request, client.limit(), MOST_MEBIBYTES));
  }

  private OutboundHttp.Bytes transfer(Request request, Duration limit, int mebibytes) {
    return whole(
        request,
        sent(() -> client.http().sendForBytes(request, limit, mebibytes << 20)),
        mebibytes);
  }

  private OutboundHttp.Bytes whole(Request request, OutboundHttp.Bytes got, int mebibytes) {
    if (got.status() / 100 != 2) {
      String said =
          got.cut() ? "" : client.secretsWith(request.headers()).removedFrom(got.body().utf8());
      throw HttpFailures.of(client.name(), got.status(), got.headers(), said);
    }
    if (got.cut()) {
      throw HttpFailures.refused(
          RunbookError.TARGET_INVALID, Text.of("http.large", client.name(), mebibytes));
    }
    return got;
  }

  /** Where it goes, with its query. */
  public String address() {
    return url.build().toString();
  }

  private <T> T change(Attempt attempt, Function<Request, T> sending) {
    return client.inTurn(() -> {
      Request request = built(url.build(), Optional.of(attempt));
      attempt.fence();
      try {
        return sending.apply(request);
      } catch (SystemFailure e) {
        if (!(e.how() instanceof TargetFailure.Unanswered)) {
          AuditIds.refused();
        }
        throw e;
      }
    });
  }

  private Request built(HttpUrl to) {
    return built(to, Optional.empty());
  }

  private Request built(HttpUrl to, Optional<Attempt> change) {
    Map<String, String> all = new LinkedHashMap<>(headers);
    all.putAll(signing.headers(method, to.uri(), body, change));
    // OkHttp's own complaint would quote the value.
    if (!all.values().stream().allMatch(value -> value.matches("[ -~]*"))) {
      throw new RunbookException(
          RunbookError.SECRET_UNRESOLVED, Text.of("http.credential", client.name()));
    }
    return new Request.Builder()
        .url(to)
        .headers(Headers.of(all))
        .method(method, method.matches("GET|HEAD") ? null : RequestBody.create(body))
        .build();
  }

  private OutboundHttp.Received send(Request request) {
    return sent(
        () -> client.http().send(request, ownLimit.orElse(client.limit()), MOST_MEBIBYTES << 20));
  }

  private interface Sending<T> {
    T send() throws IOException;
  }

  private <T> T sent(Sending<T> sending) {
    try {
      return sending.send();
    } catch (IOException e) {
      throw HttpFailures.of(client.name(), e);
    } catch (RunbookException e) {
      throw HttpFailures.refused(e.error(), Text.of("http.unasked", client.name(), e.text()));
    }
  }

  private static Optional<HttpUrl> redirect(HttpUrl from, OutboundHttp.Received received) {
    return Optional.ofNullable(received.headers().get("Location"))
        .filter(_ -> received.status() / 100 == 3)
        .map(from::resolve)
        .filter(to -> Objects.equals(to.resolve("/"), from.resolve("/")));
  }

  private SystemAnswer answer(Request request, OutboundHttp.Received received, boolean change) {
    // A change that the system has taken from an anonymous user has happened all the same.
    boolean mayMislead =
        received.status() / 100 == 2 ? !change : ANONYMOUS.contains(received.status());
    if (mayMislead && isAnonymous(received.headers())) {
      throw HttpFailures.refused(
          RunbookError.TARGET_DENIED, Text.of("http.anonymous", client.name()));
    }
    KnownSecrets secrets = client.secretsWith(request.headers());
    Optional<JsonNode> json = received.cut() ? Optional.empty() : parsed(received.text());
    if (received.status() / 100 != 2) {
      // Written anew, JSON spells a secret in one known way.
      String said = received.cut() ? "" : json.map(JsonNode::toString).orElse(received.text());
      throw HttpFailures.of(
          client.name(), received.status(), received.headers(), secrets.removedFrom(said));
    }
    if (received.cut() && !change) {
      throw HttpFailures.refused(
          RunbookError.TARGET_INVALID, Text.of("http.large", client.name(), MOST_MEBIBYTES));
    }
    return new SystemAnswer(
        client.name(),
        json.orElseThrow(() -> HttpFailures.unexpected(client.name(), "JSON")),
        secrets);
  }

  private RawAnswer raw(Request request, boolean orNotFound, boolean change) {
    OutboundHttp.Received received = send(request);
    int status = received.status();
    String text = received.text().replaceFirst("^\uFEFF", "");
    Optional<JsonNode> json = received.cut() ? Optional.empty() : parsed(text);
    RawAnswer answer =
        new RawAnswer(status, text, json, received.cut(), client.secretsWith(request.headers()));
    if (orNotFound && answer.notFound()) {
      return answer;
    }
    // A login page comes by a redirect, or with 200.
    if (status / 100 == 3 || (status / 100 == 2 && WEB_PAGE.matcher(text).lookingAt())) {
      Text why = Text.of("request.elsewhere", client.name(), status);
      throw change
          ? HttpFailures.unanswered(why)
          : HttpFailures.refused(RunbookError.TARGET_INVALID, why);
    }
    if (status / 100 != 2) {
      String said = received.cut() ? "" : json.map(JsonNode::toString).orElse(text);
      throw HttpFailures.of(
          client.name(), status, received.headers(), answer.secrets().removedFrom(said));
    }
    return answer;
  }

  /** With an expired token Jira answers as it does to anybody: it finds nothing. */
  private static boolean isAnonymous(Headers headers) {
    String login = String.join(",", headers.values("X-Seraph-LoginReason"));
    return login.contains("AUTHENTICATED_FAILED")
        || login.contains("AUTHENTICATION_DENIED")
        || (!login.contains("OK") && "anonymous".equals(headers.get("X-AUSERNAME")));
  }

  static Optional<JsonNode> parsed(String text) {
    try {
      return Optional.of(
          Json.mapper()
              .reader()
              .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
              .readTree(text));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
