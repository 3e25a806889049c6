package dev.tasuki.e2e.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.UserKubeconfig;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each field of a kubeconfig works as in kubectl, or is refused by its name. */
final class KubeconfigFieldsTest {
  private static final Issued CA = Issued.authority("cluster-ca");
  private static final String NAMED =
      "certificate-authority: ca.crt, tls-server-name: " + Issued.SERVER;

  private final List<Headers> received = new CopyOnWriteArrayList<>();
  private HttpsServer server;
  @TempDir Path folder;

  /** The two readers of a kubeconfig. */
  enum Reader {
    DIAGNOSE,
    WORKER
  }

  @BeforeEach
  void listen() throws IOException, GeneralSecurityException {
    CA.writeCertificate(folder.resolve("ca.crt"));
    Issued own = CA.issue(Issued.SERVER);
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry(
        "own", own.keys().getPrivate(), new char[0], new X509Certificate[] {own.certificate()});
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, new char[0]);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext(
        "/",
        exchange -> {
          if (exchange.getRequestURI().getPath().endsWith("/nodes/n1")) {
            received.add(exchange.getRequestHeaders());
          }
          exchange.sendResponseHeaders(404, -1);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private Headers ask(Reader reader, String cluster, String user) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("kubeconfig"),
            """
            apiVersion: v1
            kind: Config
            current-context: x
            contexts: [{ name: x, context: { cluster: c, user: u } }]
            clusters: [{ name: c, cluster: { server: "https://127.0.0.1:%d", %s } }]
            users: [{ name: u, user: { %s } }]
            """
                .formatted(server.getAddress().getPort(), cluster, user));
    if (reader == Reader.DIAGNOSE) {
      try (KubernetesClient client =
          new UserKubeconfig(Optional.of(file), Optional.empty(), Map.of()).connect()) {
        client.nodes().withName("n1").get();
      }
    } else {
      Path settings =
          Files.writeString(
              folder.resolve("tasuki.yml"),
              "clusters: { a: { environment: test, kubeconfig: kubeconfig, context: x } }");
      TasukiConfiguration read =
          ConfigurationReader.read(settings, new TreeMap<>()).configuration().orElseThrow();
      try (ConfiguredClusters clusters = new ConfiguredClusters(read.clusters())) {
        clusters.of("a", Identity.READ).nodes().withName("n1").get();
      }
    }
    return received.getLast();
  }

  @ParameterizedTest
  @EnumSource(Reader.class)
  void itActsAsTheUserThatAsNames(Reader reader) throws IOException {
    Headers sent =
        ask(
            reader,
            NAMED,
            "token: t, as: viewer, as-uid: '7', as-groups: [a, b], as-user-extra: { example.com/scope: [read] }");

    assertThat(sent.get("Impersonate-User")).containsExactly("viewer");
    assertThat(sent.get("Impersonate-Uid")).containsExactly("7");
    assertThat(sent.get("Impersonate-Group")).containsExactly("a", "b");
    assertThat(sent.get("Impersonate-Extra-example.com%2Fscope")).containsExactly("read");
    assertThat(ask(reader, NAMED, "token: t").keySet())
        .noneMatch(name -> name.startsWith("Impersonate"));
  }

  @ParameterizedTest
  @EnumSource(Reader.class)
  void aTokenFileIsFoundBesideTheKubeconfigAndComesBeforeTheToken(Reader reader)
      throws IOException {
    Files.writeString(folder.resolve("token"), "of-the-file\n");

    assertThat(ask(reader, NAMED, "token: old, tokenFile: token").get("Authorization"))
        .containsExactly("Bearer of-the-file");
  }

  @ParameterizedTest
  @EnumSource(Reader.class)
  void theCertificateMustBeOfTheServerName(Reader reader) {
    for (String cluster :
        List.of("certificate-authority: ca.crt", NAMED.replace("temporal.", "other."))) {
      assertThatThrownBy(() -> ask(reader, cluster, "token: t"))
          .hasRootCauseInstanceOf(CertificateException.class);
    }
    assertThat(received).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          proxy-url: "socks5://me:s3cr3t@127.0.0.1:1"|token: t|proxy-url: socks5://
          insecure-skip-tls-verify: true|token: t|insecure-skip-tls-verify
          disable-compression: true|token: t, as-groups: [a]|without "as"
          disable-compression: true|token: s3cr3t, username: me|"token" together with "username"
          disable-compression: true|auth-provider: { name: gcp }|auth-provider
          """)
  void whatCannotWorkIsRefusedByItsName(String cluster, String user, String named) {
    for (Reader reader : Reader.values()) {
      assertThatThrownBy(() -> ask(reader, NAMED + ", " + cluster, user))
          .hasMessageContaining(named)
          .hasMessageNotContaining("s3cr3t");
    }
  }
}
