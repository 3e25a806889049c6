package dev.tasuki.activities.script.ssh;

import com.google.common.util.concurrent.Striped;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntry;
import org.apache.sshd.client.session.forward.ExplicitPortForwardingTracker;
import org.apache.sshd.common.AttributeRepository;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.SshException;
import org.apache.sshd.common.future.CancelOption;
import org.apache.sshd.common.util.net.SshdSocketAddress;

/** Connects to a server, directly or through a jump host, and logs in. */
final class SshConnector implements AutoCloseable {
  private static final Duration CONNECTING = Duration.ofSeconds(10);
  private static final Duration LOGGING_IN = Duration.ofSeconds(20);

  /**
   * By default, OpenSSH drops connections when ten are logging in, as a wave does at a jump host.
   */
  private static final int LOGINS_AT_ONCE = 6;

  private final Striped<Semaphore> logins = Striped.lazyWeakSemaphore(1 << 20, LOGINS_AT_ONCE);
  private final SshClient client = StrictClient.start();
  private final DecodedKeys keys = new DecodedKeys();
  private final AddressGuard guard;

  SshConnector(AddressGuard guard) {
    this.guard = guard;
  }

  StrictSession open(SshRoute route) throws InterruptedException {
    KeyPair key = keys.of(route.key());
    Semaphore turn = logins.get(route.host());
    if (!turn.tryAcquire(LOGGING_IN.toMillis(), TimeUnit.MILLISECONDS)) {
      throw route.unreachable(new SocketTimeoutException());
    }
    try {
      return route.jump().isPresent()
          ? throughJump(route, route.jump().get(), key)
          : logIn(connectDirectly(route), route, key);
    } catch (IOException e) {
      throw route.unreachable(e);
    } finally {
      turn.release();
    }
  }

  private StrictSession connectDirectly(SshRoute route) throws IOException {
    IOException last = new UnknownHostException(route.host().address());
    for (InetAddress address : guard.resolve(route.host().address(), CONNECTING)) {
      try {
        return connect(route, address.getHostAddress(), route.host().port());
      } catch (IOException e) {
        last = e;
      }
    }
    throw last;
  }

  /** The library tunnels through a local port, which listens only until the login is over. */
  private StrictSession throughJump(SshRoute route, SshRoute jump, KeyPair key)
      throws IOException, InterruptedException {
    guard.checkBeforeProxy(route.host().address());
    StrictSession outer = open(jump);
    try (ExplicitPortForwardingTracker tunnel =
        outer.createLocalPortForwardingTracker(
            SshdSocketAddress.LOCALHOST_ADDRESS,
            new SshdSocketAddress(route.host().address(), route.host().port()))) {
      SshdSocketAddress near = tunnel.getBoundAddress();
      StrictSession inner = connect(route, near.getHostName(), near.getPort());
      inner.addCloseFutureListener(_ -> outer.close(true));
      outer.addCloseFutureListener(_ -> inner.close(true));
      return logIn(inner, route, key);
    } catch (IllegalStateException closedMeanwhile) {
      outer.close(true);
      throw new IOException(closedMeanwhile);
    } catch (IOException | RuntimeException e) {
      outer.close(true);
      throw e;
    }
  }

  private StrictSession connect(SshRoute route, String address, int port) throws IOException {
    return (StrictSession)
        client
            .connect(
                new HostConfigEntry("", address, port, route.user()),
                AttributeRepository.ofKeyValuePair(StrictSession.HOST_KEYS, route.hostKeys()),
                null)
            .verify(CONNECTING, CancelOption.CANCEL_ON_TIMEOUT, CancelOption.CANCEL_ON_INTERRUPT)
            .getSession();
  }

  private static StrictSession logIn(StrictSession session, SshRoute route, KeyPair key)
      throws IOException {
    try {
      session.addPublicKeyIdentity(key);
      session.auth().verify(LOGGING_IN);
      return session;
    } catch (IOException | IllegalStateException e) {
      session.close(true);
      Optional<Text> refusal = session.refusal().or(() -> refusalIn(e, route));
      if (refusal.isPresent()) {
        throw new RunbookException(RunbookError.TARGET_DENIED, refusal.get(), e);
      }
      throw new IOException(e);
    }
  }

  private static Optional<Text> refusalIn(Exception failure, SshRoute route) {
    return switch (failure instanceof SshException ssh ? ssh.getDisconnectCode() : 0) {
      case SshConstants.SSH2_DISCONNECT_NO_MORE_AUTH_METHODS_AVAILABLE ->
          Optional.of(
              Text.of(
                  "ssh.login.refused",
                  route.host().name(),
                  route.user(),
                  route.key().login().key().text()));
      case SshConstants.SSH2_DISCONNECT_KEY_EXCHANGE_FAILED ->
          Optional.of(
              Text.of(
                  "ssh.no-exchange",
                  route.host().name(),
                  ShellChannel.excerpt(String.valueOf(failure.getMessage()))));
      default -> Optional.empty();
    };
  }

  @Override
  public void close() {
    client.stop();
  }
}
