package dev.tasuki.activities.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.outbound.Authorities;
import dev.tasuki.problem.RunbookException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.X509TrustManager;
import okhttp3.Call;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;

/**
 * Sends one HTTP request, once, to an address that the guard has checked. It follows no redirect.
 * Each request has a connection of its own: one that went stale in a pool would make the outcome of
 * a change unknown.
 */
public final class OutboundHttp {
  private static final Duration CONNECT = Duration.ofSeconds(3);

  private final OkHttpClient client;

  /**
   * What came back.
   *
   * @param text the body as UTF-8; it may repeat a secret, see {@link KnownSecrets}
   * @param cut whether the body was longer
   */
  public record Received(int status, Headers headers, String text, boolean cut) {}

  /** No byte of the request has left; the cause says why. */
  public static final class NotSentException extends IOException {
    private static final long serialVersionUID = 1L;

    NotSentException(IOException cause) {
      super(cause);
    }
  }

  public OutboundHttp(AddressGuard guard) {
    this(
        new OkHttpClient.Builder()
            .dns(guard::resolve)
            .socketFactory(guard.sockets())
            .proxy(Proxy.NO_PROXY)
            .protocols(List.of(Protocol.HTTP_1_1))
            .followRedirects(false)
            .connectTimeout(CONNECT)
            .readTimeout(Duration.ZERO)
            .writeTimeout(Duration.ZERO));
  }

  private OutboundHttp(OkHttpClient.Builder builder) {
    this.client = builder.build();
  }

  /** The same through an HTTP proxy, whose address is then the one that the guard checks. */
  OutboundHttp through(HttpUrl proxy) {
    return new OutboundHttp(
        client
            .newBuilder()
            .proxy(
                new Proxy(
                    Proxy.Type.HTTP,
                    InetSocketAddress.createUnresolved(proxy.host(), proxy.port()))));
  }

  /** The same, trusting only the authorities of a PEM file. */
  public OutboundHttp trusting(Path authorities) {
    X509TrustManager trust = Authorities.trusting(Optional.of(authorities));
    return new OutboundHttp(
        client.newBuilder().sslSocketFactory(Authorities.sockets(trust), trust));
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
    AtomicBoolean left = new AtomicBoolean();
    AtomicReference<Headers> headers = new AtomicReference<>(Headers.of());
    Call call =
        client
            .newBuilder()
            .callTimeout(limit)
            // OkHttp may try a host's other addresses, but only until the request has left.
            .addNetworkInterceptor(
                chain -> {
                  if (left.getAndSet(true)) {
                    throw new ProtocolException("unanswered");
                  }
                  Response response = chain.proceed(chain.request());
                  headers.set(response.headers());
                  // It would repeat by itself after a 408 or 503 that asks for no wait.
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
      String text = new String(body.readNBytes(mostBytes), UTF_8);
      return new Received(
          response.code(), Objects.requireNonNull(headers.get()), text, body.read() >= 0);
    } catch (IOException e) {
      throw left.get() ? e : new NotSentException(e);
    }
  }
}
