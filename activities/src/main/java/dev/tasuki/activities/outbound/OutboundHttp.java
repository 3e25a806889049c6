package dev.tasuki.activities.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.outbound.Authorities;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ProxyRefusal;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.SocketFactory;
import javax.net.ssl.X509TrustManager;
import okhttp3.Authenticator;
import okhttp3.Call;
import okhttp3.Dns;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okio.ByteString;

/**
 * Sends one HTTP request, once, to an address that the guard has checked. It follows no redirect.
 * Each request has a connection of its own: one that went stale in a pool would make the outcome of
 * a change unknown.
 */
public final class OutboundHttp {
  private static final String LOGIN = "Proxy-Authorization";
  private static final Duration CONNECT = Duration.ofSeconds(3);

  private final OkHttpClient client;
  private final AddressGuard guard;
  private final Optional<HttpUrl> ownProxy;

  /**
   * What came back.
   *
   * @param text the body as UTF-8; it may repeat a secret, see {@link KnownSecrets}
   * @param cut whether the body was longer
   */
  public record Received(int status, Headers headers, String text, boolean cut) {}

  /** No part of the request was sent; the cause gives the reason. */
  public static final class NotSentException extends IOException {
    private static final long serialVersionUID = 1L;

    NotSentException(IOException cause) {
      super(cause);
    }
  }

  public OutboundHttp(AddressGuard guard) {
    this(guard, Optional.empty(), Optional.empty());
  }

  /**
   * For a system whose own settings win over {@code outbound}.
   *
   * @param ownProxy one without a login, whose address the guard checks too
   * @param ownAuthorities a PEM file of the only ones that are trusted
   */
  public OutboundHttp(
      AddressGuard guard, Optional<HttpUrl> ownProxy, Optional<Path> ownAuthorities) {
    X509TrustManager trust = guard.outbound().trust(ownAuthorities);
    this.guard = guard;
    this.ownProxy = ownProxy;
    this.client =
        new OkHttpClient.Builder()
            .sslSocketFactory(Authorities.sockets(trust), trust)
            .dns(guard::resolve)
            .socketFactory(guard.sockets())
            .proxy(Proxy.NO_PROXY)
            .protocols(List.of(Protocol.HTTP_1_1))
            .followRedirects(false)
            .connectTimeout(CONNECT)
            .readTimeout(Duration.ZERO)
            .writeTimeout(Duration.ZERO)
            .build();
  }

  /** Answers the proxy's challenge once; OkHttp also asks before it opens a tunnel. */
  public static Authenticator loginAtProxy(Outbound outbound) {
    return (_, challenge) ->
        outbound
            .proxyAuthorization()
            .filter(_ -> challenge.request().header(LOGIN) == null)
            .map(login -> challenge.request().newBuilder().header(LOGIN, login).build())
            .or(() -> Optional.of(challenge.request()).filter(_ -> isPreemptive(challenge)))
            .orElseThrow(() -> new ProxyRefusal(challenge.code()));
  }

  /** Answers no challenge, and fails the call if a 401 is the proxy's. */
  public static Authenticator refusalOfProxy(Outbound outbound) {
    return (_, answer) -> {
      outbound.requireServersAnswer(answer.request().url().uri(), answer.code());
      return null;
    };
  }

  private static boolean isPreemptive(Response challenge) {
    return "OkHttp-Preemptive".equals(challenge.header("Proxy-Authenticate"));
  }

  /** Whether a proxy, and not this machine, finds the address of its host. */
  public boolean isProxied(HttpUrl url) {
    return ownProxy.isPresent() || guard.outbound().proxyFor(url.host(), url.port()).isPresent();
  }

  /** The way of a request in words. */
  public Text way(HttpUrl url) {
    return ownProxy.isPresent() ? Text.of("way.own") : guard.outbound().way(url.host(), url.port());
  }

  private OkHttpClient.Builder clientFor(HttpUrl url) throws NotSentException {
    OkHttpClient.Builder builder = client.newBuilder();
    if (!isProxied(url)) {
      return builder;
    }
    try {
      guard.checkBeforeProxy(url.host());
    } catch (IOException e) {
      throw new NotSentException(e);
    }
    if (ownProxy.isPresent()) {
      return builder
          .proxy(
              new Proxy(
                  Proxy.Type.HTTP,
                  InetSocketAddress.createUnresolved(ownProxy.get().host(), ownProxy.get().port())))
          .proxyAuthenticator((_, challenge) -> {
            if (isPreemptive(challenge)) {
              return challenge.request();
            }
            throw ProxyRefusal.ofOwnProxy();
          });
    }
    Outbound outbound = guard.outbound();
    if (!url.isHttps()) {
      // Without a tunnel, a challenge would be answered by a second request.
      outbound
          .proxyAuthorization()
          .ifPresent(login ->
              builder.addInterceptor(chain ->
                  chain.proceed(chain.request().newBuilder().header(LOGIN, login).build())));
    }
    // The installation's own proxy may be a sidecar, so the guard does not judge its address.
    return builder
        .proxy(
            new Proxy(
                Proxy.Type.HTTP, outbound.proxyFor(url.host(), url.port()).orElseThrow().address()))
        .proxyAuthenticator(loginAtProxy(outbound))
        .authenticator(refusalOfProxy(outbound))
        .dns(Dns.SYSTEM)
        .socketFactory(SocketFactory.getDefault());
  }

  /**
   * Sends it.
   *
   * @param limit from now to the last byte of the answer
   * @param mostBytes of the body that are read, after decompression
   * @throws NotSentException if the request surely did not leave
   * @throws IOException if it may have arrived
   * @throws RunbookException with {@code ADDRESS_REFUSED}
   */
  public Received send(Request request, Duration limit, int mostBytes) throws IOException {
    Bytes got = sendForBytes(request, limit, mostBytes);
    return new Received(
        got.status(), got.headers(), new String(got.body().toByteArray(), UTF_8), got.cut());
  }

  /** A response whose body may be binary. */
  public record Bytes(int status, Headers headers, ByteString body, boolean cut) {}

  /** As {@link #send}. */
  Bytes sendForBytes(Request request, Duration limit, int mostBytes) throws IOException {
    AtomicBoolean left = new AtomicBoolean();
    AtomicReference<Headers> headers = new AtomicReference<>(Headers.of());
    Call call =
        clientFor(request.url())
            .callTimeout(limit)
            // OkHttp may try a host's other addresses, but only until the request has left.
            .addNetworkInterceptor(chain -> {
              if (left.getAndSet(true)) {
                throw new ProtocolException("unanswered");
              }
              Response response = chain.proceed(chain.request());
              headers.set(response.headers());
              // Prevent OkHttp from automatically retrying a 408 or 503 that specifies no
              // delay.
              return response.newBuilder().header("Retry-After", "1").build();
            })
            .build()
            .newCall(
                request
                    .newBuilder()
                    .header("Connection", "close")
                    .header("User-Agent", "tasuki")
                    .build());
    try (Response response = call.execute()) {
      InputStream body = Objects.requireNonNull(response.body()).byteStream();
      ByteString read = ByteString.of(body.readNBytes(mostBytes));
      return new Bytes(
          response.code(), Objects.requireNonNull(headers.get()), read, body.read() >= 0);
    } catch (IOException e) {
      if (e instanceof ProxyRefusal) {
        throw new NotSentException(e);
      }
      if (left.get()) {
        throw e;
      }
      // With a proxy, this machine looks up and connects to nothing else.
      boolean ofProxy =
          isProxied(request.url())
              && (e instanceof ConnectException || e instanceof UnknownHostException);
      throw new NotSentException(ofProxy ? ProxyRefusal.unreachable(e) : e);
    }
  }
}
