package dev.tasuki.activities.script.ssh;

import java.time.Duration;
import java.util.List;
import org.apache.sshd.client.ClientBuilder;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSessionImpl;
import org.apache.sshd.client.session.SessionFactory;
import org.apache.sshd.common.io.IoSession;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.kex.KeyExchangeFactory;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.core.CoreModuleProperties;

/** Sets up the library. It uses no file of {@code ~/.ssh}, no agent and no password. */
final class StrictClient {
  /** Group exchange is left out, because the library verifies no host certificate there. */
  private static final List<BuiltinDHFactories> EXCHANGES =
      List.of(
          BuiltinDHFactories.mlkem768x25519,
          BuiltinDHFactories.curve25519,
          BuiltinDHFactories.curve25519_libssh,
          BuiltinDHFactories.ecdhp256,
          BuiltinDHFactories.ecdhp384,
          BuiltinDHFactories.ecdhp521,
          BuiltinDHFactories.sntrup761x25519,
          BuiltinDHFactories.sntrup761x25519_openssh,
          BuiltinDHFactories.dhg16_512,
          BuiltinDHFactories.dhg18_512,
          BuiltinDHFactories.dhg14_256);

  private static final Duration KEEPALIVE = Duration.ofSeconds(10);
  private static final int UNANSWERED_KEEPALIVES = 3;

  private StrictClient() {}

  static SshClient start() {
    SshClient client =
        ClientBuilder.builder()
            .hostConfigEntryResolver(HostConfigEntryResolver.EMPTY)
            .serverKeyVerifier((session, _, key) -> ((StrictSession) session).accepts(key))
            .keyExchangeFactories(
                EXCHANGES.stream()
                    .filter(BuiltinDHFactories::isSupported)
                    .<KeyExchangeFactory>map(StrictSession.Exchanges::new)
                    .toList())
            .build();
    // Signatures with SHA-1 and CBC ciphers are off in OpenSSH too.
    client.setSignatureFactories(
        client.getSignatureFactories().stream()
            .filter(one -> !one.getName().startsWith("ssh-rsa"))
            .toList());
    client.setCipherFactories(
        client.getCipherFactories().stream()
            .filter(one -> !one.getName().endsWith("-cbc"))
            .toList());
    client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
    client.setUserAuthFactories(List.of(UserAuthPublicKeyFactory.INSTANCE));
    client.setSessionFactory(
        new SessionFactory(client) {
          @Override
          protected ClientSessionImpl doCreateSession(IoSession connection) throws Exception {
            return new StrictSession(client, connection);
          }
        });
    CoreModuleProperties.TCP_NODELAY.set(client, true);
    CoreModuleProperties.HEARTBEAT_INTERVAL.set(client, KEEPALIVE);
    CoreModuleProperties.HEARTBEAT_NO_REPLY_MAX.set(client, UNANSWERED_KEEPALIVES);
    client.start();
    return client;
  }
}
