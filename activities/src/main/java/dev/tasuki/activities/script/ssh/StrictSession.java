package dev.tasuki.activities.script.ssh;

import dev.tasuki.values.message.Text;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.PublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.sshd.client.ClientFactoryManager;
import org.apache.sshd.client.kex.DHGClient;
import org.apache.sshd.client.session.ClientSessionImpl;
import org.apache.sshd.common.FactoryManager;
import org.apache.sshd.common.SshException;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.io.IoSession;
import org.apache.sshd.common.kex.DHFactory;
import org.apache.sshd.common.kex.KeyExchange;
import org.apache.sshd.common.kex.KeyExchangeFactory;
import org.apache.sshd.common.session.Session;

/** A session that accepts only the host keys of its route, and remembers why it refused one. */
final class StrictSession extends ClientSessionImpl {
  static final AttributeKey<HostKeys> HOST_KEYS = new AttributeKey<>();

  private final long began = System.nanoTime();
  private volatile String principal = "";
  private volatile Optional<Text> certificateFault =
      Optional.of(Text.of("ssh.certificate.invalid"));
  private volatile Optional<Text> refusal = Optional.empty();

  StrictSession(ClientFactoryManager client, IoSession connection) throws Exception {
    super(client, connection);
  }

  Duration age() {
    return Duration.ofNanos(System.nanoTime() - began);
  }

  Optional<Text> refusal() {
    return refusal;
  }

  boolean accepts(PublicKey shown) {
    refusal = hostKeys().refusal(shown, certificateFault);
    return refusal.isEmpty();
  }

  @Override
  protected String resolveAvailableSignaturesProposal(FactoryManager client) {
    return String.join(",", hostKeys().preferred(client.getSignatureFactoriesNames()));
  }

  /**
   * The library compares a certificate's principals with this. The real address would not do: it is
   * a checked IP address, or the near end of a tunnel.
   */
  @Override
  public SocketAddress getConnectAddress() {
    return InetSocketAddress.createUnresolved(principal, hostKeys().host().port());
  }

  private HostKeys hostKeys() {
    return getConnectionContext().getAttribute(HOST_KEYS);
  }

  /** Makes key exchanges that report a faulty certificate to their session. */
  record Exchanges(DHFactory method) implements KeyExchangeFactory {
    @Override
    public String getName() {
      return method.getName();
    }

    @Override
    public KeyExchange createKeyExchange(Session session) {
      return ((StrictSession) session).new Exchange(method);
    }
  }

  private final class Exchange extends DHGClient {
    Exchange(DHFactory method) {
      super(method, StrictSession.this);
    }

    @Override
    protected void verifyCertificate(Session session, OpenSshCertificate certificate)
        throws Exception {
      List<String> names = hostKeys().host().keyNames();
      Optional<String> certified =
          names.stream()
              .filter(name ->
                  certificate.getPrincipals().stream()
                      .anyMatch(pattern -> KnownHostLine.matches(pattern, name)))
              .findFirst();
      if (certified.isEmpty()) {
        certificateFault =
            Optional.of(Text.of("ssh.certificate.other-name", String.join(", ", names)));
        return;
      }
      principal = certified.get();
      try {
        super.verifyCertificate(session, certificate);
        certificateFault = Optional.empty();
      } catch (SshException | IllegalArgumentException invalid) {
        certificateFault =
            Optional.of(SshFiles.outOfDate(certificate).orElse(Text.of("ssh.certificate.invalid")));
      }
    }
  }
}
