package dev.tasuki.activities.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import okhttp3.Headers;
import okhttp3.HttpUrl;

/**
 * Makes the requests to one named system. Its {@code token} goes with each: as a bearer's, or with
 * {@code user} by basic authentication. Secrets are read anew each time, so they can be rotated.
 */
public final class SystemClient {
  /** So many requests wait for one system; the worker's other slots stay free for the others. */
  static final int AT_ONCE = 8;

  private final NamedSystem system;
  private final OutboundHttp http;
  private final Function<SecretReference, String> secrets;
  private final Duration limit;
  private final Semaphore turns = new Semaphore(AT_ONCE, true);
  private final Map<String, String> used = new ConcurrentHashMap<>();

  /** Created on first use, because loading its class makes Java verify a large signed jar. */
  private final Supplier<GithubApp> app =
      Suppliers.memoize(() -> new GithubApp(this, InstantSource.system()));

  SystemClient(
      NamedSystem system,
      AddressGuard guard,
      Function<SecretReference, String> secrets,
      Duration limit) {
    this.system = system;
    this.secrets = secrets;
    this.limit = limit;
    this.http =
        new OutboundHttp(
            guard,
            system.setting("proxy").map(_ -> address("proxy")),
            system.setting("certificate-authority").map(Path::of));
  }

  public NamedSystem system() {
    return system;
  }

  public String name() {
    return system.name();
  }

  /** Its name and where it is, for an approval to rest on. */
  public String identity() {
    return Stream.of("url", "events-url", "tenant", "account", "region")
        .flatMap(key -> system.setting(key).stream())
        .collect(Collectors.joining(", ", name() + " (", ")"));
  }

  /** A secret that the system has. From now on it is removed from the system's answers. */
  public String secret(String key) {
    String secret = secrets.apply(Objects.requireNonNull(system.secrets().get(key)));
    keepSecret(key, secret);
    return secret;
  }

  /** The token for a repository of a Git server: the system's, or one of its GitHub App. */
  public String tokenFor(String repository) {
    return isGithubApp() ? app.get().token(repository) : secret("token");
  }

  public boolean isGithubApp() {
    return system.has("app-id");
  }

  /** The text without the secrets that requests have used. */
  public String withoutSecrets(String text) {
    return secretsWith(Headers.of()).removedFrom(text);
  }

  void keepSecret(String key, String secret) {
    used.put(key, secret);
  }

  /**
   * A request below the system's {@code url}.
   *
   * @param path such as {@code /issue/{}/comment}
   * @param values one for each pair of braces; each stays one segment, whatever is in it
   */
  public SystemRequest request(String method, String path, Object... values) {
    return requestBelow("url", method, path, values);
  }

  /** Likewise, below the address that another of its keys gives. */
  public SystemRequest requestBelow(String key, String method, String path, Object... values) {
    HttpUrl.Builder url = address(key).newBuilder();
    int next = 0;
    for (String written : path.substring(1).split("/", -1)) {
      String segment =
          written.contains("{}") ? written.replace("{}", values[next++].toString()) : written;
      if (segment.matches("[.\\s]*")) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID, Text.of("http.segment", segment, name()));
      }
      url.addPathSegment(segment);
    }
    return request(method, url);
  }

  /** A request to segments below the {@code url}, which a {@code PathPattern} has checked. */
  public SystemRequest request(String method, List<String> segments) {
    HttpUrl.Builder url = address("url").newBuilder();
    segments.forEach(url::addPathSegment);
    return request(method, url);
  }

  /** A request to another address that the system's settings give, without its token. */
  public SystemRequest requestAt(String method, String url) {
    return new SystemRequest(this, method, HttpUrl.get(url).newBuilder());
  }

  private SystemRequest request(String method, HttpUrl.Builder url) {
    SystemRequest request = new SystemRequest(this, method, url);
    return system.has("token") ? request.header("Authorization", authorization()) : request;
  }

  /** The way of its requests in words; for a system that has a {@code url}. */
  public Text way() {
    return http.way(address("url"));
  }

  private HttpUrl address(String key) {
    return Optional.ofNullable(HttpUrl.parse(system.required(key)))
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.CONFIGURATION_INVALID, Text.of("address.unusable", key, name())));
  }

  /** The header's value that its {@code token} makes. */
  public String authorization() {
    String token = secret("token");
    return system
        .setting("user")
        .map(user -> okhttp3.Credentials.basic(user, token, UTF_8))
        .orElse("Bearer " + token);
  }

  /** Does work that waits for this system, unless too much does so already. */
  public <T> T inTurn(Supplier<T> work) {
    try {
      if (!turns.tryAcquire(1, TimeUnit.SECONDS)) {
        throw HttpFailures.refused(
            RunbookError.TARGET_THROTTLED, Text.of("http.busy", AT_ONCE, name()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("attempt.stopping"), e);
    }
    try {
      return work.get();
    } finally {
      turns.release();
    }
  }

  KnownSecrets secretsWith(Headers sent) {
    Stream<String> derived =
        Stream.of("Authorization", "X-Amz-Security-Token")
            .flatMap(name -> sent.values(name).stream())
            .map(value -> value.substring(value.lastIndexOf(' ') + 1));
    return new KnownSecrets(Stream.concat(used.values().stream(), derived).toList());
  }

  OutboundHttp http() {
    return http;
  }

  /** The timeout of one request. */
  public Duration limit() {
    return limit;
  }
}
