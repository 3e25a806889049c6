package dev.tasuki.activities.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.FailureMapper;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.values.json.Json;
import io.temporal.failure.ApplicationFailure;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.zip.GZIPOutputStream;
import okhttp3.Headers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SystemClientTest {
  private static final String TOKEN = "planted/to+ken\"0123456789";
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final RecordingAttempt attempt = new RecordingAttempt(Calls.of("op", "any"));
  private volatile HttpHandler answer = answering(200, "{}");
  private String token = TOKEN;
  private Duration limit = Duration.ofMinutes(1);

  /** Two addresses, so that a client that repeats by itself has another to try. */
  private AddressGuard guard = new AddressGuard(true, _ -> List.of(HERE, HERE));

  @AutoClose
  private final LoopbackServer server =
      new LoopbackServer(
          exchange -> {
            exchange.getRequestBody().readAllBytes();
            asked.add(exchange.getRequestURI().toString());
            answer.handle(exchange);
          },
          Thread::startVirtualThread);

  private static HttpHandler answering(int status, String body, String... headers) {
    return exchange -> {
      Headers.of(headers).toMultimap().forEach(exchange.getResponseHeaders()::put);
      LoopbackServer.answer(exchange, status, "application/json", body);
    };
  }

  private SystemClient client(Map<String, String> settings) {
    NamedSystem system =
        new NamedSystem(
            "ours",
            SystemKind.GITHUB,
            List.of(),
            new TreeMap<>(settings),
            new TreeMap<>(Map.of("token", new SecretReference("env:TOKEN"))),
            List.of());
    return new SystemClient(system, guard, _ -> token, limit);
  }

  private SystemClient client() {
    return client(Map.of("url", server.url().replace("127.0.0.1", "localhost"), "user", "me"));
  }

  private ApplicationFailure failedChange() {
    RuntimeException thrown =
        catchThrowableOfType(
            RuntimeException.class, () -> client().request("POST", "/things").change(attempt));
    return new FailureMapper(List.of(SystemFailure.READER))
        .map(thrown, new FailureMapper.Progress("any", true, attempt.fences() > 0));
  }

  @ParameterizedTest
  @CsvSource({
    "0,TSK408",
    "200,TSK408",
    "303,TSK408",
    "307,TSK408",
    "500,TSK408",
    "503,TSK408",
    "400,TSK407",
    "401,TSK405",
    "404,TSK406",
    "408,TSK401",
    "409,TSK404",
    "429,TSK403"
  })
  void aChangeIsSentOnceAndOnlyARefusalIsDefinite(int status, String code) {
    answer =
        status == 0
            ? HttpExchange::close
            : answering(status, "<html>", "Retry-After", "0", "Location", "/again");
    ApplicationFailure failure = failedChange();
    assertThat(failure.getType()).isEqualTo(code);
    assertThat(failure.getOriginalMessage()).contains("system \"ours\"", "; ");
    assertThat(asked).containsExactly("/things");
  }

  @Test
  void aFencedChangeIsNotSent() {
    attempt.refusedAfter(0);
    assertThat(failedChange().getType()).isEqualTo("TSK409");
    assertThat(asked).isEmpty();
  }

  @Test
  void aSystemThatCannotBeReachedGotNothing() {
    guard =
        new AddressGuard(
            true,
            host -> {
              throw new UnknownHostException(host);
            });
    assertThat(failedChange().getType()).isEqualTo("TSK402");
  }

  @Test
  void loopbackIsRefusedByNameByNumberAndAtTheSocket() {
    guard = new AddressGuard(false, _ -> List.of(HERE));
    assertThat(failedChange().getType()).isEqualTo("TSK440");
    assertThatThrownBy(() -> client(Map.of("url", server.url())).request("GET", "/a").read())
        .hasMessageContaining("own machine");
    assertThatThrownBy(() -> guard.sockets().createSocket(HERE, URI.create(server.url()).getPort()))
        .hasMessageContaining("own machine");
    assertThat(asked).isEmpty();
  }

  @Test
  void aReadFollowsAFewRedirectsAndNoneToAnotherServer() {
    answer = answering(302, "", "Location", "/next");
    assertThatThrownBy(() -> client().request("GET", "/a").read())
        .hasMessageContaining("redirects");
    assertThat(asked).containsExactly("/a", "/next", "/next", "/next");
    try (LoopbackServer other = new LoopbackServer(answering(200, "{}"))) {
      answer = answering(302, "", "Location", other.url());
      assertThatThrownBy(() -> client().request("GET", "/a").read())
          .hasMessageContaining("redirects");
    }
  }

  @Test
  void aProxyGetsTheWholeAddress() {
    client(Map.of("url", server.url(), "proxy", server.url())).request("GET", "/a").read();
    assertThat(asked).containsExactly(server.url() + "/a");
  }

  @Test
  void aValueStaysOneSegmentOfThePath() {
    client().request("GET", "/a/{}", "../b?c#%2e").read();
    assertThatThrownBy(() -> client().request("GET", "/a/{}", ".."))
        .hasMessageContaining("names nothing");
    assertThat(asked).containsExactly("/a/..%2Fb%3Fc%23%252e");
  }

  @Test
  void theWaitThatASystemAsksForReachesTemporal() {
    answer = answering(403, "{}", "Retry-After", "42");
    assertThat(failedChange().getNextRetryDelay()).hasSeconds(42);
    Instant now = Instant.parse("2027-01-01T00:00:00Z");
    assertThat(
            List.of(
                Headers.of("Retry-After", "Fri, 01 Jan 2027 00:00:30 GMT"),
                Headers.of("RateLimit-Remaining", "0", "RateLimit-Reset", "30"),
                Headers.of(
                    "X-RateLimit-Remaining",
                    "0",
                    "X-RateLimit-Reset",
                    "" + (now.getEpochSecond() + 30))))
        .allSatisfy(headers ->
            assertThat(HttpFailures.waitAskedFor(headers, now)).contains(Duration.ofSeconds(30)));
    assertThat(HttpFailures.waitAskedFor(Headers.of("Retry-After", "soon"), now)).isEmpty();
  }

  @Test
  void aTokenThatComesBackIsRemovedHoweverItIsSpelt() {
    String echo =
        Json.write(
                List.of(
                    TOKEN, URLEncoder.encode(TOKEN, UTF_8), okhttp3.Credentials.basic("me", TOKEN)))
            .replace("p", "\\u0070");
    answer = answering(400, echo);
    assertThat(failedChange().getOriginalMessage())
        .endsWith("[\"[secret]\",\"[secret]\",\"Basic [secret]\"]");
    answer = answering(400, "x".repeat(285) + TOKEN);
    assertThat(failedChange().getOriginalMessage()).doesNotContain("planted");
    answer = answering(200, echo);
    assertThat(client().request("GET", "/a").read().text("/0")).isEqualTo("[secret]");
  }

  @Test
  void aTokenThatCannotBeSentIsNotShown() {
    token = "planted\nX-Other: 1";
    assertThatThrownBy(() -> client(Map.of("url", server.url())).request("GET", "/a").read())
        .hasMessageContaining("line break")
        .hasMessageNotContaining("planted");
  }

  @Test
  void anAnswerIsBoundedAfterItIsUnpacked() {
    answer =
        exchange -> {
          exchange.getResponseHeaders().set("Content-Encoding", "gzip");
          exchange.sendResponseHeaders(200, 0);
          try (OutputStream packed = new GZIPOutputStream(exchange.getResponseBody())) {
            packed.write(new byte[5 << 20]);
          }
        };
    assertThatThrownBy(() -> client().request("GET", "/a").read())
        .hasMessageContaining("larger than 4 MiB");
    assertThat(failedChange().getType()).isEqualTo("TSK408");
  }

  @Test
  void anAnswerThatNeverEndsIsGivenUp() {
    client().request("GET", "/loads-classes").read();
    limit = Duration.ofSeconds(2);
    answer = exchange -> exchange.sendResponseHeaders(200, 0);
    assertThat(failedChange().getOriginalMessage()).contains("did not answer in time");
  }

  @Test
  void aSystemThatHangsTakesOnlyItsOwnTurns() throws InterruptedException {
    CountDownLatch waiting = new CountDownLatch(SystemClient.AT_ONCE);
    answer = _ -> waiting.countDown();
    SystemClient slow = client();
    for (int i = 0; i < SystemClient.AT_ONCE; i++) {
      var _ =
          CompletableFuture.runAsync(
              () -> slow.request("GET", "/a").read(), Thread::startVirtualThread);
    }
    waiting.await();
    answer = answering(200, "7");
    assertThatThrownBy(() -> slow.request("POST", "/a").change(attempt))
        .hasMessageContaining("already wait");
    assertThat(attempt.fences()).isZero();
    assertThat(client().request("GET", "/a").read().number("")).isEqualTo(7);
  }
}
