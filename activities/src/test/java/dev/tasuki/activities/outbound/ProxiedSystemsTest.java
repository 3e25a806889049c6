package dev.tasuki.activities.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import okhttp3.HttpUrl;
import okhttp3.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The proxy here only records and passes nothing on, so no request can get past this test. */
final class ProxiedSystemsTest {
  private static final String LOGIN = "Basic YWlrbzpodW50ZXIy";

  private final List<String> asked = new CopyOnWriteArrayList<>();
  private volatile int status = 200;

  @AutoClose
  private final LoopbackServer proxy =
      new LoopbackServer(
          exchange -> {
            asked.add(
                exchange.getRequestURI()
                    + " "
                    + exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
            LoopbackServer.answer(exchange, status, "text/plain", "said");
          },
          Thread::startVirtualThread);

  private static List<InetAddress> resolve(String host) throws UnknownHostException {
    return List.of(
        InetAddress.ofLiteral(
            switch (host) {
              case "127.0.0.1", "own.test" -> "127.0.0.1";
              case "link.test" -> "169.254.7.7";
              default -> throw new UnknownHostException(host);
            }));
  }

  private AddressGuard guard(boolean allowLoopback) {
    return new AddressGuard(
        allowLoopback,
        ProxiedSystemsTest::resolve,
        Outbound.of(Map.of("HTTPS_PROXY", proxy.url().replace("://", "://aiko:hunter2@"))));
  }

  private static int get(OutboundHttp http, String host) throws IOException {
    return http.send(
            new Request.Builder().url("http://" + host + "/a").build(), Duration.ofMinutes(1), 9)
        .status();
  }

  @Test
  void aNameThatOnlyTheProxyKnowsIsSentWithTheLoginOnce() throws IOException {
    assertThat(get(new OutboundHttp(guard(false)), "jira.test")).isEqualTo(200);
    assertThat(asked).containsExactly("http://jira.test/a " + LOGIN);
  }

  @Test
  void aRefusedLoginMeansThatNothingWasSent() {
    status = 407;
    assertThatThrownBy(() -> get(new OutboundHttp(guard(false)), "jira.test"))
        .isInstanceOf(OutboundHttp.NotSentException.class)
        .hasRootCauseMessage("the proxy refused the login");
    assertThat(asked).hasSize(1);
  }

  @Test
  void aSystemsOwnProxyWinsAndDoesNotGetTheLogin() throws IOException {
    get(
        new OutboundHttp(guard(true), Optional.of(HttpUrl.get(proxy.url())), Optional.empty()),
        "jira.test");
    assertThat(asked).containsExactly("http://jira.test/a null");
  }

  @ParameterizedTest
  @ValueSource(strings = {"own.test", "link.test", "metadata.google.internal"})
  void aNameThatLeadsToLoopbackOrLinkLocalIsRefusedBeforeTheProxyIsAsked(String host) {
    assertRefused(new OutboundHttp(guard(false)), host);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "169.254.7.7",
        "0xa9.0xfe.7.7",
        "2851997447",
        "[::ffff:a9fe:707]",
        "[fe80::7]",
        "link.test"
      })
  void aLinkLocalAddressIsRefusedHoweverItIsSpelled(String host) {
    assertRefused(
        new OutboundHttp(guard(true), Optional.of(HttpUrl.get(proxy.url())), Optional.empty()),
        host);
  }

  private void assertRefused(OutboundHttp http, String host) {
    assertThatThrownBy(() -> get(http, host))
        .isInstanceOfSatisfying(
            RunbookException.class,
            e -> assertThat(e.error()).isEqualTo(RunbookError.ADDRESS_REFUSED));
    assertThat(asked).isEmpty();
  }
}
