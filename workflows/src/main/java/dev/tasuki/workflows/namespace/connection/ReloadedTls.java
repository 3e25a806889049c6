package dev.tasuki.workflows.namespace.connection;

import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.temporal.TemporalAccess.ClientCertificate;
import dev.tasuki.configuration.temporal.TemporalAccess.Tls;
import dev.tasuki.configuration.temporal.ValueSource;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;

/**
 * Gives each new connection the certificates that the files hold then. The whole context is
 * replaced, and not only its keys: a resumed TLS session would go on with the old certificate.
 */
final class ReloadedTls extends SslContext {
  private final Tls settings;
  private final Outbound outbound;
  private final InstantSource clock;
  private final Reloaded<SslContext> context;

  ReloadedTls(Tls settings, Secrets secrets, Outbound outbound, InstantSource clock) {
    this.settings = settings;
    this.outbound = outbound;
    this.clock = clock;
    List<ValueSource> sources = new ArrayList<>(settings.authority().stream().toList());
    settings.client().ifPresent(own -> sources.addAll(List.of(own.certificate(), own.key())));
    this.context = new Reloaded<>(sources, secrets, clock, this::make);
  }

  /** Throws {@link RunbookException} if no connection could be made now. */
  void check() {
    var _ = context.current();
  }

  private Reloaded.Made<SslContext> make(Function<ValueSource, String> content) {
    // Java's own TLS needs no native library, and its exceptions have types.
    SslContextBuilder builder =
        GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK);
    settings
        .authority()
        .ifPresentOrElse(
            own -> builder.trustManager(Pem.certificates(content.apply(own), own.where())),
            () -> builder.trustManager(outbound.trust()));
    Instant expires =
        settings.client().map(own -> identify(builder, own, content)).orElse(Instant.MAX);
    try {
      return new Reloaded.Made<>(builder.build(), expires);
    } catch (SSLException e) {
      // Such as a chain that is out of order.
      String where = settings.client().map(own -> own.certificate().where()).orElse("temporal.tls");
      Throwable reason = e.getCause() == null ? e : e.getCause();
      throw new RunbookException(
          RunbookError.KEY_UNUSABLE,
          Text.of("temporal.unreadable", where, CauseText.message(reason)),
          e);
    }
  }

  /** Returns when the certificate expires. */
  private Instant identify(
      SslContextBuilder builder, ClientCertificate own, Function<ValueSource, String> content) {
    String where = own.certificate().where();
    List<X509Certificate> chain = Pem.certificates(content.apply(own.certificate()), where);
    X509Certificate first = chain.getFirst();
    Instant from = first.getNotBefore().toInstant();
    Instant until = first.getNotAfter().toInstant();
    if (!clock.instant().isBefore(until)) {
      throw Pem.unusable(Text.of("temporal.expired", where, until.toString()));
    }
    if (clock.instant().isBefore(from)) {
      throw Pem.unusable(Text.of("temporal.not-yet-valid", where, from.toString()));
    }
    PrivateKey key =
        Pem.keyOf(first, content.apply(own.key()), own.key().where())
            .orElseThrow(
                () -> Pem.unusable(Text.of("temporal.other-key", own.key().where(), where)));
    builder.keyManager(key, chain);
    return until;
  }

  @Override
  public boolean isClient() {
    return true;
  }

  /** gRPC asks this when the channel is built, where no file may be read yet. */
  @Override
  @SuppressWarnings("deprecation")
  public io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNegotiator
      applicationProtocolNegotiator() {
    return () -> List.of("h2");
  }

  @Override
  public List<String> cipherSuites() {
    return context.current().cipherSuites();
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator) {
    return context.current().newEngine(allocator);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
    return context.current().newEngine(allocator, host, port);
  }

  @Override
  public SSLSessionContext sessionContext() {
    return context.current().sessionContext();
  }
}
