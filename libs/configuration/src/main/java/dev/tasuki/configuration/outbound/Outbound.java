package dev.tasuki.configuration.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ProxyRefusal;
import java.io.IOException;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.X509TrustManager;

/**
 * Makes HTTP clients, and tells the clients of other libraries which proxy a host is reached
 * through and whom to trust. Cheap to make, and thread-safe.
 */
public final class Outbound implements ProxiedClient.Route {
  /** No proxy is named, and Java's authorities are trusted. */
  public static final Outbound UNSET = of(Map.of());

  private final OutboundSettings settings;
  private final Function<SecretReference, String> secrets;
  private final Supplier<X509TrustManager> trust;

  public Outbound(OutboundSettings settings, Function<SecretReference, String> secrets) {
    this.settings = settings;
    this.secrets = secrets;
    this.trust = Suppliers.memoize(() -> Authorities.besidesJavas(settings.certificateAuthority()));
  }

  public static Outbound of(OutboundSettings settings, Secrets secrets) {
    return new Outbound(settings, secrets::find);
  }

  /** By the variables alone, for a command that has no {@code tasuki.yml}. */
  public static Outbound of(Map<String, String> environment) {
    return new Outbound(OutboundReader.ofVariables(environment), Secrets.of(environment)::find);
  }

  public OutboundSettings settings() {
    return settings;
  }

  /** False if nothing is said about a proxy, so that a library's own default holds. */
  public boolean choosesProxy() {
    return !(settings.proxy() instanceof OutboundSettings.Unset);
  }

  /**
   * The proxy that a host is reached through; absent for a direct connection.
   *
   * <p>A proxy would take a loopback or link-local address for its own, so it gets none. The one
   * exception: {@code tasuki.yml} names a proxy on this machine, whose loopback is ours.
   *
   * @throws RunbookException {@code CONFIGURATION_INVALID} if a variable names no HTTP proxy
   */
  public Optional<HttpProxy> proxyFor(String host, int port) {
    if (Hosts.isOnThisLink(host)
        || settings.noProxy().stream().anyMatch(entry -> entry.matches(host, port))) {
      return Optional.empty();
    }
    boolean elsewhere = !Hosts.isLoopback(host);
    return switch (settings.proxy()) {
      case OutboundSettings.Unset _, OutboundSettings.Direct _ -> Optional.empty();
      case OutboundSettings.Through(HttpProxy proxy, boolean written) ->
          Optional.of(proxy).filter(_ -> elsewhere || (written && Hosts.isLoopback(proxy.host())));
      case OutboundSettings.Unusable(String variable) -> {
        if (elsewhere) {
          throw new RunbookException(
              RunbookError.CONFIGURATION_INVALID, Text.of("proxy.unusable", variable));
        }
        yield Optional.empty();
      }
    };
  }

  /** The same for an {@code http}, {@code https}, {@code ws} or {@code wss} URL. */
  @Override
  public Optional<HttpProxy> proxyFor(URI url) {
    return proxyFor(host(url), port(url));
  }

  private static String host(URI url) {
    // URI finds no host in a name with an underscore.
    String authority = Objects.requireNonNullElse(url.getAuthority(), "");
    return Objects.requireNonNullElse(url.getHost(), authority.replaceAll(".*@|:\\d*$", ""));
  }

  private static int port(URI url) {
    int usualPort = String.valueOf(url.getScheme()).endsWith("s") ? 443 : 80;
    return url.getPort() < 0 ? usualPort : url.getPort();
  }

  /** Asks the proxy of this URL. Empty if there is none, or if it runs and accepts the login. */
  public Optional<ProxyRefusal> askProxy(URI url) {
    return proxyFor(url)
        .flatMap(
            proxy -> ProxyProbe.refusal(proxy, host(url) + ":" + port(url), proxyAuthorization()));
  }

  /**
   * The refusal, if this status came from the proxy. Without TLS there is no tunnel, so a 401 may
   * be the proxy's or the server's, and the proxy is asked.
   */
  @Override
  public Optional<ProxyRefusal> refusalIn(URI url, int status) {
    if (status == ProxyRefusal.LOGIN_NEEDED) {
      return Optional.of(new ProxyRefusal(status));
    }
    return ProxyRefusal.refusesLogin(status) && "http".equals(url.getScheme())
        ? askProxy(url)
        : Optional.empty();
  }

  /** Throws the result of {@link #refusalIn}. */
  @Override
  public void requireServersAnswer(URI url, int status) throws ProxyRefusal {
    Optional<ProxyRefusal> refusal = refusalIn(url, status);
    if (refusal.isPresent()) {
      throw refusal.get();
    }
  }

  /** The way to a host in words: directly, or through which proxy. */
  public Text way(String host, int port) {
    return way(proxyFor(host, port));
  }

  public Text way(URI url) {
    return way(proxyFor(url));
  }

  private static Text way(Optional<HttpProxy> proxy) {
    return proxy.map(at -> Text.of("way.proxy", at)).orElseGet(() -> Text.of("way.direct"));
  }

  /** The login of the proxy. It is read each time, so that it can be rotated. */
  public Optional<PasswordAuthentication> proxyLogin() {
    return settings.login().map(login -> login.find(secrets));
  }

  /** The same as the value of the header {@code Proxy-Authorization}. */
  @Override
  public Optional<String> proxyAuthorization() {
    return proxyLogin()
        .map(login -> login.getUserName() + ":" + new String(login.getPassword()))
        .map(pair -> "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)));
  }

  /** {@link #proxyFor} for libraries that take a selector. */
  public ProxySelector selector() {
    if (!choosesProxy()) {
      return ProxySelector.getDefault();
    }
    return new ProxySelector() {
      @Override
      public List<Proxy> select(URI url) {
        return List.of(
            proxyFor(url)
                .map(at -> new Proxy(Proxy.Type.HTTP, at.address()))
                .orElse(Proxy.NO_PROXY));
      }

      @Override
      public void connectFailed(URI url, SocketAddress proxy, IOException cause) {
        // There is no other proxy to choose, and the client reports the cause.
      }
    };
  }

  /**
   * Java's authorities, and those of {@code outbound.certificate-authority}.
   *
   * @throws RunbookException {@code CONFIGURATION_INVALID} if that file has no certificate
   */
  public X509TrustManager trust() {
    return trust.get();
  }

  /** Only the authorities that a system names for itself; {@link #trust()} if it names none. */
  public X509TrustManager trust(Optional<Path> own) {
    return own.isPresent() ? Authorities.trusting(own) : trust();
  }

  /**
   * A new client of HTTP/1.1 and WebSockets, which follows no redirect. It has a thread, so keep it
   * or close it.
   */
  public HttpClient http(Duration connectTimeout) {
    return http(connectTimeout, Optional.empty());
  }

  /** The same for a system that may name its own authorities; see {@link #trust(Optional)}. */
  public HttpClient http(Duration connectTimeout, Optional<Path> ownAuthorities) {
    HttpClient.Builder builder = unrouted(connectTimeout);
    if (ownAuthorities.isPresent() || settings.certificateAuthority().isPresent()) {
      builder.sslContext(Authorities.context(trust(ownAuthorities)));
    }
    return routed(builder);
  }

  /** For a system that names its own proxy, which has no login and no exceptions. */
  public Outbound through(String proxyUrl) {
    OutboundSettings.Proxying own =
        HttpProxy.parse(proxyUrl)
            .<OutboundSettings.Proxying>map(proxy -> new OutboundSettings.Through(proxy, true))
            .orElseGet(() -> new OutboundSettings.Unusable("proxy"));
    return new Outbound(
        new OutboundSettings(own, Optional.empty(), List.of(), settings.certificateAuthority()),
        secrets);
  }

  /** Begins such a client for a server with a trust of its own. Finish it with {@link #routed}. */
  public static HttpClient.Builder unrouted(Duration connectTimeout) {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(connectTimeout);
  }

  /** Finishes a client that a library has begun and given its own trust. */
  public HttpClient routed(HttpClient.Builder builder) {
    return choosesProxy()
        ? new ProxiedClient(builder.proxy(selector()).build(), this)
        : builder.build();
  }
}
