package dev.tasuki.e2e.temporal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.workflows.namespace.Namespace;
import dev.tasuki.workflows.namespace.TemporalCheckup;
import dev.tasuki.workflows.namespace.connection.TemporalConnection;
import io.grpc.StatusRuntimeException;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real nginx completes the handshake whatever the client's certificate is, and refuses it with a
 * web page.
 */
final class NginxBeforeTemporalIT {
  private static final Issued CA = Issued.authority("company-ca");
  private static final Issued OTHER_CA = Issued.authority("other-ca");
  private static final int PORT = Ports.free();
  private static final int WITHOUT_TEMPORAL = Ports.free();
  private static final String OWN = "certificate: %1$s.crt, key: \"file:HERE/%1$s.key\",";

  @TempDir private static Path folder;
  @AutoClose private static TlsFrontend temporal;
  @AutoClose private static ChildProcess nginx;

  @BeforeAll
  static void start() throws IOException {
    CA.writeCertificate(folder.resolve("ca.crt"));
    write("server", CA.issue(Issued.SERVER));
    write("trusted", CA.issue("trusted"));
    write("stranger", OTHER_CA.issue("stranger"));
    temporal = TlsFrontend.plain();
    int health = Ports.free();
    Path file =
        Files.writeString(
            folder.resolve("nginx.conf"),
            """
            daemon off; master_process off; pid pid; error_log stderr;
            events {}
            http {
              access_log off; client_body_temp_path tmp; proxy_temp_path tmp;
              fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
              ssl_certificate server.crt; ssl_certificate_key server.key;
              ssl_client_certificate ca.crt; ssl_verify_client on;
              server { listen 127.0.0.1:%d; return 200; }
              server { listen 127.0.0.1:%d ssl http2; location / { grpc_pass grpc://%s; } }
              server { listen 127.0.0.1:%d ssl http2; location / { return 404; } }
            }
            """
                .formatted(health, PORT, temporal.address(), WITHOUT_TEMPORAL));
    String program = OtherPrograms.fetch(TestTools::fetchNginx).toString();
    nginx =
        ChildProcess.start(
            new ChildProcess.Launch(
                "nginx",
                List.of(program, "-e", "stderr", "-p", folder.toString(), "-c", file.toString()),
                new TreeMap<>(),
                folder.resolve("log")));
    nginx.awaitReady(Duration.ofMinutes(1), () -> Http.ok("http://127.0.0.1:" + health));
  }

  @Test
  void aTrustedCertificatePasses() throws IOException {
    assertThat(refusal(PORT, OWN.formatted("trusted"))).isEmpty();
  }

  @Test
  void aCertificateOfAnotherAuthorityIsNamedWithTheAnswerOfTheProxy() throws IOException {
    assertThat(refusal(PORT, OWN.formatted("stranger")))
        .contains("a proxy at", "HTTP 400", "refuses the client certificate", "stranger.crt");
  }

  @Test
  void aClientWithoutACertificateIsToldToGetOne() throws IOException {
    assertThat(refusal(PORT, "")).contains("a proxy at", "HTTP 400", "certificate");
  }

  @Test
  void anotherWebPageIsNotBlamedOnTheCertificate() throws IOException {
    assertThat(refusal(WITHOUT_TEMPORAL, OWN.formatted("trusted")))
        .contains("HTTP 404", "passes gRPC on")
        .doesNotContain("certificate");
  }

  private static void write(String name, Issued issued) throws IOException {
    issued.writeCertificate(folder.resolve(name + ".crt"));
    issued.writeKey(folder.resolve(name + ".key"));
  }

  /** The line that health and {@code doctor} show; empty if Temporal answers. */
  private static String refusal(int port, String own) throws IOException {
    String text =
        "temporal: { address: \"127.0.0.1:%d\", namespace: runs, tls: { %s certificate-authority: ca.crt, server-name: %s } }"
            .formatted(port, own.replace("HERE", folder.toString()), Issued.SERVER);
    Loaded loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
    TasukiConfiguration configuration =
        loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text()));
    Secrets secrets = Secrets.of(new TreeMap<>());
    WorkflowServiceStubs stubs =
        WorkflowServiceStubs.newServiceStubs(
            TemporalConnection.options(
                    configuration.temporal(),
                    secrets,
                    Outbound.of(configuration.outbound(), secrets),
                    Instant::now)
                .build());
    Namespace namespace = new Namespace(stubs, configuration.temporal());
    try {
      var _ = namespace.retention();
      return "";
    } catch (StatusRuntimeException e) {
      return TemporalCheckup.refused(namespace.place(), e.getStatus(), Locale.ENGLISH).line();
    } finally {
      stubs.shutdownNow();
    }
  }
}
