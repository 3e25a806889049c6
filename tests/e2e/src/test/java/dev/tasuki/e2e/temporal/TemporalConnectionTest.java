package dev.tasuki.e2e.temporal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.protocol.doctor.ExpiryCheckup;
import dev.tasuki.protocol.doctor.OperatorLines;
import dev.tasuki.workflows.namespace.Namespace;
import dev.tasuki.workflows.namespace.TemporalCheckup;
import dev.tasuki.workflows.namespace.connection.TemporalConnection;
import dev.tasuki.workflows.namespace.connection.TemporalCredentials;
import io.grpc.StatusRuntimeException;
import io.temporal.serviceclient.GrpcCompression;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From tasuki.yml to a TLS listener in this JVM. The long suite has the real server. */
final class TemporalConnectionTest {
  private static final String CONNECTED = "connected";
  private static final Issued CA = Issued.authority("company-ca");
  private static final Issued OTHER_CA = Issued.authority("other-ca");
  private static final String MTLS =
      "tls: { certificate-authority: ca.crt, certificate: tls.crt, key: \"file:HERE/tls.key\","
          + " server-name: temporal.example.com }";

  private final List<AutoCloseable> open = new ArrayList<>();
  private final TreeMap<String, String> environment = new TreeMap<>();
  private volatile Instant now = Instant.now();
  @TempDir Path folder;
  private TlsFrontend frontend;

  @BeforeEach
  void start() throws IOException {
    frontend = listening(TlsFrontend.mutual(CA.issue(Issued.SERVER), CA));
    CA.writeCertificate(folder.resolve("ca.crt"));
    use(CA.issue("first"));
  }

  @AfterEach
  void end() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  @Test
  void aReplacedCertificateIsUsedByTheNextConnection() throws IOException {
    Client client = client(MTLS);
    assertThat(client.ask()).isEqualTo(CONNECTED);
    assertThat(frontend.client()).isEqualTo("CN=first");

    Issued second = CA.issue("second", "RSA", Duration.ofDays(1));
    second.writeCertificate(folder.resolve("tls.crt"));
    assertThat(client.askAnew()).as("while only one of the files is new").isEqualTo(CONNECTED);
    assertThat(frontend.client()).isEqualTo("CN=first");

    assertThat(second.writeKey(folder.resolve("tls.key"))).content().contains("RSA PRIVATE KEY");
    assertThat(client.askAnew()).isEqualTo(CONNECTED);
    assertThat(frontend.client()).isEqualTo("CN=second");
  }

  @Test
  void aCertificateThatExpiresInUseIsNamedAndItsSuccessorNeedsNoRestart() throws IOException {
    Client client = client(MTLS);
    assertThat(client.ask()).isEqualTo(CONNECTED);
    now = now.plus(Duration.ofDays(2));
    assertThat(client.ask()).containsPattern("the client certificate \".*tls.crt\" expired at 2");

    use(CA.issue("renewed", "EC", Duration.ofDays(9)));

    assertThat(client.askAnew()).isEqualTo(CONNECTED);
  }

  @Test
  void unusableFilesAreNamedAndNeverQuoted() throws IOException {
    CA.issue("stranger").writeKey(folder.resolve("tls.key"));
    assertThat(client(MTLS).ask()).contains("tls.key\" does not belong to the client certificate");
    Issued.replace(
        folder.resolve("tls.key"),
        "-----BEGIN PRIVATE KEY-----\nhunter2!\n-----END PRIVATE KEY-----\n");
    assertThat(client(MTLS).ask()).contains("holds no private key").doesNotContain("hunter2");
    Files.writeString(folder.resolve("tls.crt"), "");
    assertThat(client(MTLS).ask()).contains("tls.crt\" holds no certificate");
    Files.delete(folder.resolve("ca.crt"));
    assertThat(client(MTLS).ask()).contains("ca.crt\" cannot be read");
  }

  @Test
  void aServerThatCannotBeTrustedIsToldApartByItsReason() throws IOException {
    assertThat(client(MTLS.replace("temporal.example", "other.example")).ask())
        .contains("is not valid for the server name \"other.example.com\"");
    assertThat(client(MTLS.replace("certificate-authority: ca.crt,", "")).ask())
        .contains("not signed by a certificate authority that Tasuki trusts");
    frontend = listening(TlsFrontend.mutual(OTHER_CA.issue(Issued.SERVER), CA));
    assertThat(client(MTLS).ask())
        .containsPattern("not signed by a certificate authority in .*ca.crt");
    frontend =
        listening(TlsFrontend.mutual(CA.issue(Issued.SERVER, "EC", Duration.ofDays(-1)), CA));
    assertThat(client(MTLS).ask()).contains("has expired or is not valid yet");
  }

  @Test
  void callsAreCompressedOnlyForAnotherMachine() {
    assertThat(compression("127.0.0.1:7233")).isEqualTo(GrpcCompression.NONE);
    assertThat(compression("[::1]:7233")).isEqualTo(GrpcCompression.NONE);
    assertThat(compression("localhost.example.com:7233")).isEqualTo(GrpcCompression.GZIP);
  }

  private GrpcCompression compression(String address) {
    return TemporalConnection.options(
            new TemporalSettings(address, "default"),
            Secrets.of(Map.of()),
            Outbound.UNSET,
            () -> now)
        .validateAndBuildWithDefaults()
        .getGrpcCompression();
  }

  @Test
  void tlsOnOneSideOnlyIsNamed() throws IOException {
    assertThat(client("tls: false").ask()).contains("if it requires TLS, set temporal.tls");
    frontend = listening(TlsFrontend.plain());
    assertThat(client("api-key: \"env:KEY\"", Map.of("KEY", "k")).ask())
        .contains("does not use TLS");
  }

  @Test
  void theApiKeyAndHeadersGoWithEveryCallAndAreReadAnew() throws IOException {
    frontend.demand("Bearer second");
    Issued.replace(folder.resolve("key"), "first\n");
    Client client = client(MTLS + ", api-key: \"file:HERE/key\", headers: { x-team: sre }");
    assertThat(client.ask()).containsPattern("does not accept the API key \"file:.*/key\"");

    Issued.replace(folder.resolve("key"), "Bearer second\r\n");

    assertThat(client.askAnew()).isEqualTo(CONNECTED);
    assertThat(frontend.header("x-team")).containsExactly("sre");
    assertThat(frontend.header("temporal-namespace")).containsExactly("runs");
  }

  @Test
  void aProfileOfTheTemporalCommandIsEnoughAndItsKeyIsReadAnew() throws IOException {
    String profile =
        """
        [profile.prod]
        address = "%s"
        namespace = "runs"
        api_key = "first"
        [profile.prod.tls]
        client_cert_path = "%2$s/tls.crt"
        client_key_data = '''%3$s'''
        server_ca_cert_path = "%2$s/ca.crt"
        server_name = "temporal.example.com"
        """
            .formatted(frontend.address(), folder, Files.readString(folder.resolve("tls.key")));
    Path file = Files.writeString(folder.resolve("temporal.toml"), profile);
    environment.putAll(Map.of("TEMPORAL_CONFIG_FILE", file.toString(), "TEMPORAL_PROFILE", "prod"));
    frontend.demand("Bearer second");
    Client client = clientOf("");
    assertThat(client.ask()).contains("temporal.toml[prod].api_key");

    Files.writeString(file, profile.replace("\"first\"", "\"second\""));

    assertThat(client.askAnew()).isEqualTo(CONNECTED);
  }

  @Test
  void theProxyWithItsLoginAndTheAuthorityOfAllConnectionsHoldForTemporal() throws IOException {
    ConnectProxy proxy = listening(new ConnectProxy("tasuki:right", frontend.port()));
    String file =
        """
        temporal: { address: "%s", namespace: runs, %s }
        outbound: { proxy: "%s", proxy-user: tasuki, proxy-password: "env:LOGIN", certificate-authority: ca.crt }
        """
            .formatted(
                frontend.address(),
                MTLS.replace("certificate-authority: ca.crt,", ""),
                proxy.url());
    environment.put("LOGIN", "wrong");
    assertThat(clientOf(file).ask()).contains("the proxy refuses the connection", "407");
    assertThat(clientOf(file.replace("outbound: {", "outbound: { no-proxy: [127.0.0.1],")).ask())
        .isEqualTo(CONNECTED);
    assertThat(proxy.tunnels()).isZero();

    environment.put("LOGIN", "right");

    assertThat(clientOf(file).ask()).isEqualTo(CONNECTED);
    assertThat(proxy.tunnels()).isPositive();
  }

  @Test
  void printedCommandsNameThePlacesOfTheCredentialsAndNoneOfThem() throws IOException {
    Client client =
        client(
            MTLS + ", api-key: \"file:HERE/key\", headers: { x-team: a b, x-pass: \"env:PASS\" }",
            Map.of("PASS", "hunter2"));
    assertThat(
            new OperatorLines(client.namespace.place()).keepLonger().replace(folder.toString(), ""))
        .isEqualTo(
            "TEMPORAL_API_KEY=\"$(cat /key)\" temporal operator namespace update --address "
                + frontend.address()
                + " --namespace runs --tls --tls-ca-path /ca.crt --tls-cert-path /tls.crt"
                + " --tls-key-path /tls.key --tls-server-name temporal.example.com"
                + " --grpc-meta x-pass=\"$PASS\" --grpc-meta x-team='a b' --retention 720h");
  }

  @Test
  void aCertificateWarnsBeforeItExpiresAndWhileItsReplacementIsUnusable() throws IOException {
    Issued fresh = CA.issue("fresh", "EC", Duration.ofDays(20));
    use(fresh);
    // The authority of the other tests expires within a day.
    fresh.writeCertificate(folder.resolve("ca.crt"));
    ExpiryCheckup checkup =
        TemporalCredentials.checkup(
            client(MTLS).namespace.place(), Secrets.of(environment), () -> now, Locale.ENGLISH);
    assertThat(checkup.look()).isEmpty();
    assertThat(ExpiryCheckup.earliest(List.of(checkup)))
        .isGreaterThan((double) now.getEpochSecond());

    now = now.plus(Duration.ofDays(16));
    assertThat(checkup.look())
        .anySatisfy(it -> assertThat(it.line()).containsPattern("tls.crt.* expires at 2"));

    CA.issue("stranger").writeKey(folder.resolve("tls.key"));
    assertThat(checkup.look()).anySatisfy(it -> assertThat(it.line()).contains("does not belong"));
  }

  private void use(Issued own) throws IOException {
    own.writeCertificate(folder.resolve("tls.crt"));
    own.writeKey(folder.resolve("tls.key"));
  }

  private <T extends AutoCloseable> T listening(T server) {
    open.add(server);
    return server;
  }

  private Client client(String keys) throws IOException {
    return client(keys, Map.of());
  }

  private Client client(String keys, Map<String, String> variables) throws IOException {
    environment.putAll(variables);
    return clientOf(
        "temporal: { address: \"%s\", namespace: runs, %s }".formatted(frontend.address(), keys));
  }

  private Client clientOf(String text) throws IOException {
    Path file =
        Files.writeString(folder.resolve("tasuki.yml"), text.replace("HERE", folder.toString()));
    Loaded loaded = ConfigurationReader.read(file, environment);
    return new Client(loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text())));
  }

  private final class Client {
    private final WorkflowServiceStubs stubs;
    private final Namespace namespace;

    Client(TasukiConfiguration configuration) {
      Secrets secrets = Secrets.of(environment);
      stubs =
          WorkflowServiceStubs.newServiceStubs(
              TemporalConnection.options(
                      configuration.temporal(),
                      secrets,
                      Outbound.of(configuration.outbound(), secrets),
                      () -> now)
                  .build());
      namespace = new Namespace(stubs, configuration.temporal());
      open.add(stubs::shutdownNow);
    }

    /** {@link #CONNECTED}, or the line that health and {@code doctor} show. */
    String ask() {
      try {
        var _ = namespace.retention();
        return CONNECTED;
      } catch (StatusRuntimeException e) {
        String line =
            TemporalCheckup.refused(namespace.place(), e.getStatus(), Locale.ENGLISH).line();
        assertThat(line).hasLineCount(1).doesNotContain("Exception");
        assertThat(
                TemporalCheckup.refused(namespace.place(), e.getStatus(), Locale.JAPANESE).line())
            .contains("ください");
        return line;
      }
    }

    /** A minute later, when the SDK has dropped its connection. */
    String askAnew() {
      now = now.plus(Duration.ofMinutes(1));
      stubs.getRawChannel().enterIdle();
      return ask();
    }
  }
}
