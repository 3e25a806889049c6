package dev.tasuki.workflows.namespace.connection;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Hosts;
import dev.tasuki.configuration.outbound.HttpProxy;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.temporal.TemporalAccess.Tls;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.values.error.RunbookException;
import io.grpc.HttpConnectProxiedSocketAddress;
import io.grpc.ProxiedSocketAddress;
import io.temporal.serviceclient.GrpcCompression;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.InstantSource;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * How every program reaches Temporal. Nothing is read or connected before the first call. The SDK
 * connects anew every minute, which is when a replaced certificate takes effect.
 */
public final class TemporalConnection {
  /**
   * gRPC would print notes on its set-up to the terminal. A logger keeps its level only while it is
   * held.
   */
  private static final Logger GRPC_LOG = Logger.getLogger("io.grpc");

  static {
    GRPC_LOG.setLevel(Level.WARNING);
  }

  private TemporalConnection() {}

  /** With the SDK's own time limits; the caller shuts it down. */
  public static WorkflowServiceStubs open(TasukiConfiguration configuration, Secrets secrets) {
    return WorkflowServiceStubs.newServiceStubs(options(configuration, secrets).build());
  }

  /** The same for another namespace or server. */
  public static WorkflowServiceStubs open(
      TemporalSettings place, Secrets secrets, Outbound outbound) {
    return WorkflowServiceStubs.newServiceStubs(
        options(place, secrets, outbound, InstantSource.system()).build());
  }

  /** For a caller that adds time limits or metrics. */
  public static WorkflowServiceStubsOptions.Builder options(
      TasukiConfiguration configuration, Secrets secrets) {
    return options(
        configuration.temporal(),
        secrets,
        Outbound.of(configuration.outbound(), secrets),
        InstantSource.system());
  }

  public static WorkflowServiceStubsOptions.Builder options(
      TemporalSettings place, Secrets secrets, Outbound outbound, InstantSource clock) {
    Optional<Tls> settings = place.access().tls();
    Optional<ReloadedTls> tls = settings.map(it -> new ReloadedTls(it, secrets, outbound, clock));
    WorkflowServiceStubsOptions.Builder options =
        WorkflowServiceStubsOptions.newBuilder()
            .setTarget(place.address())
            .addGrpcClientInterceptor(new CredentialsInterceptor(place, tls, secrets, clock))
            .setChannelInitializer(channel -> {
              settings.flatMap(Tls::serverName).ifPresent(channel::overrideAuthority);
              if (outbound.choosesProxy()) {
                channel.proxyDetector(target -> throughProxy(target, outbound));
              }
            });
    tls.ifPresent(options::setSslContext);
    if (Hosts.isLoopback(place.address().replaceFirst(":\\d+$", ""))) {
      // Without a network in between, compressing each call only costs both sides time.
      options.setGrpcCompression(GrpcCompression.NONE);
    }
    return options;
  }

  private static @Nullable ProxiedSocketAddress throughProxy(SocketAddress to, Outbound outbound)
      throws IOException {
    if (!(to instanceof InetSocketAddress target)) {
      return null;
    }
    try {
      Optional<HttpProxy> proxy = outbound.proxyFor(target.getHostString(), target.getPort());
      if (proxy.isEmpty()) {
        return null;
      }
      HttpConnectProxiedSocketAddress.Builder address =
          HttpConnectProxiedSocketAddress.newBuilder()
              .setTargetAddress(target)
              .setProxyAddress(
                  new InetSocketAddress(
                      InetAddress.getByName(proxy.get().host()), proxy.get().port()));
      outbound
          .proxyLogin()
          .ifPresent(login ->
              address
                  .setUsername(login.getUserName())
                  .setPassword(new String(login.getPassword())));
      return address.build();
    } catch (RunbookException e) {
      // Any other kind of exception would break the channel for good.
      throw new IOException(e);
    }
  }
}
