package dev.tasuki.activities.kubernetes.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import dev.tasuki.configuration.outbound.HttpProxy;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** One identity in a cluster, for an action that does not use the worker's Kubernetes client. */
public final class ClusterLogin {
  private final String cluster;
  private final Config config;
  private final Outbound outbound;
  private final Supplier<@Nullable String> token;
  private final Consumer<List<String>> handedOut;

  ClusterLogin(
      String cluster, Access access, ClusterRoute route, Consumer<List<String>> handedOut) {
    this.cluster = cluster;
    this.config = route.config();
    this.outbound = route.outbound();
    this.handedOut = handedOut;
    if (access.token().isPresent()) {
      this.token = access.token().get()::getToken;
    } else if (config.getAutoOAuthToken() == null) {
      this.token = config::getOauthToken;
    } else {
      // The token that was read first may have expired, as that of an exec plugin does.
      this.token =
          Suppliers.memoizeWithExpiration(
              () -> access.renewal().orElse(access.config()::refresh).get().getAutoOAuthToken(),
              Duration.ofMinutes(1));
    }
  }

  /** Returns the API server's URL, without a slash at its end. */
  public URI server() {
    return URI.create(config.getMasterUrl().replaceFirst("/$", ""));
  }

  /** Returns a new client with the cluster's proxy, authority and client certificate. */
  public HttpClient http(Duration connectTimeout) {
    HttpClient.Builder builder = Outbound.unrouted(connectTimeout);
    try {
      SSLContext tls = SSLUtils.sslContext(config);
      builder.sslContext(
          set(config.getTlsServerName()).map(name -> ServerNameContext.of(tls, name)).orElse(tls));
    } catch (GeneralSecurityException | IOException mayQuoteAKey) {
      throw unusable(mayQuoteAKey);
    }
    ownProxy()
        .ifPresent(proxy ->
            builder.proxy(
                ProxySelector.of(new InetSocketAddress(proxy.getHost(), proxy.getPort()))));
    return outbound.routed(builder);
  }

  /** Adds the login to a request, and refuses one to any other server. */
  public HttpRequest.Builder authorized(HttpRequest request) {
    if (!server().resolve("/").equals(request.uri().resolve("/"))) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("plugin-code.other-server", cluster, request.uri().getHost()));
    }
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(request, (_, _) -> true).setHeader("User-Agent", "tasuki");
    secret(set(token.get()))
        .map(text -> "Bearer " + text)
        .or(() -> basic(set(config.getUsername()).map(user -> user + ":" + config.getPassword())))
        .ifPresent(login -> builder.setHeader("Authorization", login));
    basic(ownProxy().map(URI::getUserInfo))
        .ifPresent(login -> builder.setHeader("Proxy-Authorization", login));
    if (set(config.getImpersonateUsername()).isPresent()) {
      builder.setHeader("Impersonate-User", config.getImpersonateUsername());
      List.of(config.getImpersonateGroups())
          .forEach(group -> builder.header("Impersonate-Group", group));
      config
          .getImpersonateExtras()
          .forEach((key, values) ->
              values.forEach(value -> builder.header("Impersonate-Extra-" + key, value)));
    }
    customHeaders().forEach(builder::setHeader);
    return builder;
  }

  /** Returns a kubeconfig that has only this identity, and refers to no file or program. */
  public String kubeconfig() {
    Map<String, Object> server =
        new TreeMap<>(
            Map.of(
                "server", server().toString(), "insecure-skip-tls-verify", config.isTrustCerts()));
    inline(config.getCaCertData(), config.getCaCertFile())
        .ifPresent(data -> server.put("certificate-authority-data", data));
    set(config.getTlsServerName()).ifPresent(name -> server.put("tls-server-name", name));
    proxy().ifPresent(url -> server.put("proxy-url", url.toString()));
    return Json.write(
        Map.of(
            "apiVersion",
            "v1",
            "kind",
            "Config",
            "current-context",
            cluster,
            "clusters",
            List.of(Map.of("name", cluster, "cluster", server)),
            "users",
            List.of(Map.of("name", cluster, "user", user())),
            "contexts",
            List.of(
                Map.of("name", cluster, "context", Map.of("cluster", cluster, "user", cluster)))));
  }

  private Map<String, Object> user() {
    Map<String, Object> user = new TreeMap<>();
    secret(set(token.get())).ifPresent(text -> user.put("token", text));
    set(config.getUsername()).ifPresent(name -> user.put("username", name));
    secret(set(config.getPassword())).ifPresent(text -> user.put("password", text));
    inline(config.getClientCertData(), config.getClientCertFile())
        .ifPresent(data -> user.put("client-certificate-data", data));
    secret(inline(config.getClientKeyData(), config.getClientKeyFile()))
        .ifPresent(data -> user.put("client-key-data", data));
    if (set(config.getImpersonateUsername()).isPresent()) {
      Map<String, List<String>> extras = new TreeMap<>();
      config
          .getImpersonateExtras()
          .forEach((key, values) -> extras.put(URLDecoder.decode(key, UTF_8), values));
      user.put("as", config.getImpersonateUsername());
      user.put("as-groups", List.of(config.getImpersonateGroups()));
      user.put("as-user-extra", extras);
      set(customHeaders().get("Impersonate-Uid")).ifPresent(uid -> user.put("as-uid", uid));
    }
    return user;
  }

  private Map<String, String> customHeaders() {
    return Objects.requireNonNullElse(config.getCustomHeaders(), Map.of());
  }

  private Optional<URI> ownProxy() {
    return set(config.getHttpsProxy()).map(URI::create);
  }

  private Optional<URI> proxy() {
    Optional<URI> proxy = ownProxy().or(() -> outbound.proxyFor(server()).map(this::withLogin));
    proxy
        .filter(url -> url.getUserInfo() != null)
        .ifPresent(url -> handedOut.accept(List.of(url.toString(), url.getUserInfo())));
    return proxy;
  }

  private URI withLogin(HttpProxy proxy) {
    String login =
        outbound
            .proxyLogin()
            .map(it -> it.getUserName() + ":" + new String(it.getPassword()))
            .orElse(null);
    try {
      return new URI("http", login, proxy.host(), proxy.port(), null, null, null);
    } catch (URISyntaxException mayQuoteAPassword) {
      throw unusable(mayQuoteAPassword);
    }
  }

  /** An exec plugin gives PEM where a kubeconfig has Base64. */
  private Optional<String> inline(@Nullable String data, @Nullable String file) {
    if (set(data).isPresent() || file == null) {
      return set(data).map(text -> text.contains("-----") ? base64(text) : text);
    }
    try {
      return Optional.of(Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(file))));
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private Optional<String> basic(Optional<String> login) {
    return secret(login.map(ClusterLogin::base64)).map(text -> "Basic " + text);
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private Optional<String> secret(Optional<String> value) {
    handedOut.accept(value.stream().toList());
    return value;
  }

  private static Optional<String> set(@Nullable String value) {
    return Optional.ofNullable(value).filter(text -> !text.isEmpty());
  }

  private RunbookException unusable(Exception cause) {
    return new RunbookException(
        RunbookError.TARGET_UNCONFIGURED,
        Text.of("kubeconfig.settings", cluster, CauseText.of(cause)));
  }
}
