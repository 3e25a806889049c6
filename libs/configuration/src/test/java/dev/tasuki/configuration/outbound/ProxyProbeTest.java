package dev.tasuki.configuration.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProxyProbeTest {
  @AutoClose
  private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());

  ProxyProbeTest() throws IOException {}

  private Optional<String> refusal(int millis) {
    HttpProxy proxy = HttpProxy.parse("127.0.0.1:" + server.getLocalPort()).orElseThrow();
    return ProxyProbe.refusal(proxy, "slack.example:443", Optional.empty(), millis)
        .map(Throwable::getMessage);
  }

  @Test
  void aProxyThatNeverAnswersIsReported() {
    assertThat(refusal(20)).contains("the proxy accepts connections, but sends no HTTP response");
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP/1.0 400 Bad Request, false",
    "HTTP/1.0 407 Login, false",
    "SSH-2.0-OpenSSH_9.2, true"
  })
  void withoutAnAnswerForTheTunnelAnyOtherHttpResponseClearsTheProxy(
      String answer, boolean reported) throws IOException {
    var refusal = CompletableFuture.supplyAsync(() -> refusal(0));
    try (Socket tunnel = server.accept()) {
      tunnel.shutdownOutput();
      try (Socket second = server.accept()) {
        second.getOutputStream().write(answer.getBytes(StandardCharsets.ISO_8859_1));
        assertThat(refusal.join().isPresent()).isEqualTo(reported);
      }
    }
  }
}
