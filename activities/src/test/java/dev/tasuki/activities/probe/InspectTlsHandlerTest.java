package dev.tasuki.activities.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.catalogue.probe.HttpProbe;
import dev.tasuki.catalogue.probe.InspectTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InspectTlsHandlerTest {
  private static final IssuedCertificate ROOT = IssuedCertificate.selfSigned("root");
  private static final IssuedCertificate MIDDLE = ROOT.issue("middle", 60);
  private static final IssuedCertificate SHOP = MIDDLE.issue("shop.test", 30);

  private final HandlersOfYaml handlers;

  InspectTlsHandlerTest(@TempDir Path folder) throws Exception {
    handlers =
        HandlersOfYaml.of(
            HandlersOfYaml.LOOPBACK
                + "probes: { allow: [{ hosts: ['*.test'], certificate-authority: '%s' }] }"
                    .formatted(ROOT.writeInto(folder)));
  }

  /** Also sees that an HTTP client comes to the same verdict. */
  private InspectTls.Output inspect(SSLContext shown) throws IOException {
    try (RawServer server =
        new RawServer(shown.getServerSocketFactory(), "HTTP/1.1 204 No Content\r\n\r\n")) {
      InspectTls.Output seen =
          handlers.act(
              InspectTls.CONTRACT,
              Map.of("host", "balancer.test", "serverName", "shop.test", "port", server.port()));
      assertThat(
              handlers
                  .act(
                      HttpProbe.CONTRACT,
                      Map.of("url", "https://shop.test:" + server.port(), "timeout", "15s"))
                  .ok())
          .isEqualTo(seen.ok())
          .isEqualTo(seen.reasons().isEmpty());
      return seen;
    }
  }

  @Test
  void aGoodChainIsDescribed() throws Exception {
    InspectTls.Output seen = inspect(SHOP.shownWith(MIDDLE));
    assertThat(seen)
        .extracting("ok", "daysLeft", "serial", "issuer", "names", "protocol", "error")
        .containsExactly(true, 30L, "0a1b2c", "CN=middle", List.of("shop.test"), "TLSv1.3", "");
    assertThat(seen.chain()).extracting("subject").containsExactly("CN=shop.test", "CN=middle");
  }

  @Test
  void everyReasonToRefuseIsNamed() throws Exception {
    IssuedCertificate stranger = IssuedCertificate.selfSigned("stranger");
    IssuedCertificate old = ROOT.issue("old", -2);
    assertThat(inspect(SHOP.shownWith()).reasons()).containsExactly("incomplete-chain");
    assertThat(inspect(IssuedCertificate.selfSigned("shop.test").shownWith()).reasons())
        .containsExactly("self-signed");
    assertThat(inspect(stranger.issue("shop.test", 9).shownWith(stranger)).reasons())
        .containsExactly("unknown-authority");
    assertThat(inspect(ROOT.issue("shop.test", 200).shownWith()).reasons())
        .containsExactly("not-yet-valid");
    assertThat(inspect(ROOT.issue("other.test", 9).shownWith()).reasons())
        .containsExactly("wrong-name");
    assertThat(inspect(old.issue("shop.test", 9).shownWith(old)).error())
        .isEqualTo("certificate has expired: CN=old");
    assertThat(inspect(MIDDLE.issue("other.test", -1).shownWith()))
        .extracting("daysLeft", "reasons")
        .containsExactly(-1L, List.of("expired", "wrong-name", "incomplete-chain"));
  }

  @Test
  void aServerWithoutTlsOrAwayIsAnAnswer() throws IOException {
    try (RawServer server = new RawServer("SSH-2.0-OpenSSH\r\n")) {
      for (int port : List.of(server.port(), RawServer.away())) {
        assertThat(handlers.act(InspectTls.CONTRACT, Map.of("host", "shop.test", "port", port)))
            .extracting("ok", "reasons", "notAfter")
            .containsExactly(false, List.of("no-handshake"), Instant.EPOCH);
      }
    }
  }
}
