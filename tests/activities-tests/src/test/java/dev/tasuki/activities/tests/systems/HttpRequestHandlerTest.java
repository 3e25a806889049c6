package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.shipped.SystemCheckup;
import dev.tasuki.activities.systems.http.HttpRequestHandler;
import dev.tasuki.catalogue.http.HttpRequest.Input;
import dev.tasuki.catalogue.http.HttpRequest.Output;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HttpRequestHandlerTest {
  private static final String FLAGS =
      """
        flags:
          kind: http
          url: "URL/api"
          secret-headers: { X-Api-Key: "env:TOKEN" }
          health: /healthz
          requests:
            - { method: GET, path: "/flags/{flag}", query: [env], headers: [X-Tenant] }
            - { method: HEAD, path: "/flags/{flag}" }
            - { method: PUT, path: "/flags/{flag}", risk: reversible, probe: "/flags/{flag}" }
            - { method: PATCH, path: "/flags/{flag}", risk: reversible, probe: "/flags/{flag}" }
            - { method: DELETE, path: "/flags/{flag}", risk: reversible, probe: "/flags/{flag}" }
            - { method: PUT, path: /flags/all, risk: dangerous }
            - { method: POST, path: "/{flag}/_search", risk: read }
            - { method: DELETE, path: /flags/oldest, risk: reversible }
            - { method: POST, path: /purge/, risk: disruptive, idempotency-header: Idempotency-Key }
      """;

  private static final Map<String, ?> PURGE = Map.of("path", "/purge/", "params", Map.of());

  private final List<Request> received = new CopyOnWriteArrayList<>();
  private final List<Request> strayed = new CopyOnWriteArrayList<>();
  private volatile Response answer = Response.json(200, Map.of());
  private volatile boolean cut;

  @AutoClose private final SystemsFixture on = new SystemsFixture();
  @AutoClose private final LoopbackHttp flags = server(received);
  @AutoClose private final LoopbackHttp stranger = server(strayed);

  private LoopbackHttp server(List<Request> log) {
    return LoopbackHttp.start(
        0,
        request -> {
          log.add(request);
          return Optional.of(answer).filter(_ -> !cut);
        });
  }

  @BeforeEach
  void declare() {
    on.configure("  metrics:", FLAGS.replace("URL", flags.url()) + "  metrics:");
  }

  private HttpRequestHandler handler() {
    return new HttpRequestHandler(on.apis().systems(), on.apis().signing());
  }

  /** As a worker reads the inputs of a step. */
  private Input input(String method, Map<String, ?> more) {
    on.attempt.input = new TreeMap<>(Map.of("system", "flags", "method", method));
    on.attempt.input.putAll(Map.of("path", "/flags/{flag}", "params", Map.of("flag", "pay")));
    on.attempt.input.putAll(more);
    return Inputs.decode(handler().contract(), on.attempt.input);
  }

  private Output send(String method, Map<String, ?> more) {
    return handler().act(input(method, more), on.attempt).output();
  }

  private static Map<String, ?> flag(String name) {
    return Map.of("params", Map.of("flag", name));
  }

  private void answer(int status, String body) {
    answer = new Response(status, "application/json", Content.of(body.replace('\'', '"')));
  }

  @Test
  void aChangeIsShownAsItIsSentAndOnlyToTheSystemThatWasApproved() {
    Input input = input("PUT", Map.of("body", Map.of("enabled", false)));
    var preview = handler().look(input, on.attempt);
    assertThat(preview.effects())
        .containsExactly(
            "sends the request PUT %s/api/flags/pay with the body {\"enabled\":false}"
                .formatted(flags.url()));
    assertThat(received).isEmpty();
    on.attempt.approved = Optional.of(Json.tree(preview.facts()));

    assertThat(handler().act(input, on.attempt).changed()).isTrue();
    assertThat(received.getFirst().body().text()).isEqualTo("{\"enabled\":false}");
    assertThat(received.getFirst().header("x-api-key")).isEqualTo(on.played.token());

    on.configure(flags.url(), stranger.url());
    assertThatThrownBy(() -> handler().act(input, on.attempt))
        .hasMessageContaining("not as it was approved: system");
    assertThat(strayed).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'X-Api-Key: \"env:TOKEN\"', 'X-Api-Key: \"env:WRONG\"'",
    "'secret-headers: { X-Api-Key: \"env:TOKEN\" }', ''",
    "health: /healthz, proxy: STRANGER",
    "Idempotency-Key, X-Request-Id"
  })
  void anApprovalIsVoidOnceTheRequestWouldBeSentInAnotherWay(String old, String instead) {
    var preview = handler().look(input("POST", PURGE), on.attempt);
    assertThat(Json.write(preview)).doesNotContain(on.played.token());
    on.attempt.approved = Optional.of(Json.tree(preview.facts()));
    on.configure(old, instead.replace("STRANGER", stranger.url()));
    assertThatThrownBy(() -> send("POST", PURGE))
        .hasMessageContaining("not as it was approved: access");
    assertThat(received).isEmpty();
    assertThat(strayed).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        ".",
        "..",
        ".. ",
        "../admin",
        "%2e%2e",
        ".%2E",
        "%252e%252e",
        "..%2fadmin",
        "..;",
        "..\\admin",
        "．．",
        "‥",
        "a／b",
        "a?admin=1",
        "a#b",
        "a\r\nHost: x",
        ".\t.",
        "a\u0000",
        "//STRANGER/",
        "http://STRANGER/"
      })
  void aValueThatCouldLeaveItsSegmentIsRefusedBeforeAnythingIsSent(String value) {
    String given = value.replace("STRANGER", "127.0.0.1:" + stranger.port());
    for (String method : List.of("GET", "PUT")) {
      assertThatThrownBy(() -> send(method, flag(given)))
          .hasMessageContaining("could lead to another path than /flags/{flag}");
    }
    assertThat(received).isEmpty();
    assertThat(strayed).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"決済 v2", "a.b@example.com", "a..b", "$1", "{flag}", "@127.0.0.1:1"})
  void anyOtherValueArrivesAsOneSegment(String value) {
    send("GET", flag(value));
    assertThat(received.getFirst().path()).isEqualTo("/api/flags/" + value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"all", "ALL", "ａｌｌ", "all "})
  void aValueCannotMakeThePathAMoreDangerousOne(String value) {
    assertThatThrownBy(() -> send("PUT", flag(value))).hasMessageContaining("higher risk");
    assertThatThrownBy(() -> send("DELETE", flag("oldest"))).hasMessageContaining("repeat class");
    assertThat(received).isEmpty();
  }

  @Test
  void queryAndHeadersCarryOnlyTheDeclaredNames() {
    String hostile = "a&_method=DELETE#x +%0d\r\n";
    send("GET", Map.of("query", Map.of("env", hostile), "headers", Map.of("X-Tenant", "shop")));
    assertThat(received.getFirst().parameters()).containsExactly(Map.entry("env", hostile));
    assertThat(received.getFirst().header("x-tenant")).isEqualTo("shop");

    for (Map<String, ?> more :
        List.<Map<String, ?>>of(
            Map.of("query", Map.of("_method", "DELETE")),
            Map.of("headers", Map.of("Host", "127.0.0.1:" + stranger.port())),
            Map.of("headers", Map.of("X-Tenant", "a\r\nX-Admin: 1")),
            Map.of("path", "/admin"),
            Map.of("method", "POST"),
            Map.of("body", "a read has none"))) {
      assertThatThrownBy(() -> send("GET", more), "%s", more)
          .isInstanceOfSatisfying(
              RunbookException.class,
              refused -> assertThat(refused.error()).isEqualTo(RunbookError.INPUT_INVALID));
    }
    assertThatThrownBy(() -> send("PUT", Map.of("body", Map.of("_method", "DELETE"))))
        .hasMessageContaining("take for the method");
    assertThat(received).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {301, 302, 303, 307, 308})
  void noRedirectIsFollowedAndThatOfAChangeLeavesItsOutcomeUnknown(int status) {
    for (String location : List.of(stranger.url() + "/api/flags/pay", "/admin")) {
      answer = Response.text(status, "").with("Location", location);
      assertThatThrownBy(() -> send("GET", Map.of()))
          .isInstanceOfSatisfying(
              SystemFailure.class,
              failure -> assertThat(failure.is(RunbookError.TARGET_INVALID)).isTrue());
      SystemsFixture.assertUnknown(() -> send("PUT", Map.of()));
    }
    assertThat(received).extracting(Request::path).hasSize(4).containsOnly("/api/flags/pay");
    assertThat(strayed).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 401, 408, 421, 429, 503})
  void theClientNeverRepeatsAChangeByItself(int status) {
    cut = status == 0;
    answer = Response.text(status, "").with("Retry-After", "0");
    assertThatThrownBy(() -> send("PUT", Map.of())).isInstanceOf(SystemFailure.class);
    assertThat(received).hasSize(1);
  }

  @Test
  void aRequestGoesThroughTheProxy() {
    on.configure("health: /healthz", "proxy: " + stranger.url());
    send("PUT", Map.of());
    assertThat(strayed)
        .extracting(request -> "http://" + request.header("host"))
        .containsExactly(flags.url());
    assertThat(received).isEmpty();
  }

  @Test
  void aLostRequestIsNeitherProbedNorRepeatedAtAnotherAddress() {
    cut = true;
    SystemsFixture.assertUnknown(() -> send("DELETE", Map.of()));
    on.configure(flags.url(), stranger.url());
    assertThat(handler().probe(input("DELETE", Map.of()), on.attempt))
        .isInstanceOf(ProbeAnswer.CannotTell.class);

    on.configure(stranger.url(), flags.url());
    SystemsFixture.assertUnknown(() -> send("POST", PURGE));
    on.configure(flags.url(), stranger.url());
    assertThatThrownBy(() -> send("POST", PURGE)).hasMessageContaining("has changed since");
    assertThat(strayed).isEmpty();
  }

  @Test
  void aLostRequestIsNotRepeatedWithItsKeyInAnotherHeader() {
    cut = true;
    SystemsFixture.assertUnknown(() -> send("POST", PURGE));
    on.configure("Idempotency-Key", "X-Request-Id");
    assertThatThrownBy(() -> send("POST", PURGE)).hasMessageContaining("has changed since");
    assertThat(received).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{'webhookSecret':'s3'}", "{'dsn':'host=db password=s3'}", "{'a':'OURS'}"})
  void whatWasMaskedInAnAnswerCannotBeWrittenBack(String stored) {
    answer(200, stored.replace("OURS", on.played.token()));
    Object before = send("GET", Map.of()).body();
    assertThatThrownBy(() -> send("PUT", Map.of("body", before)))
        .hasMessageContaining("in place of a credential");
    assertThat(received).hasSize(1);
  }

  @Test
  void aLoginPageIsNoAnswerButPlainTextAndNothingAre() {
    answer(200, "\n<!DOCTYPE html><title>Log in</title>");
    assertThatThrownBy(() -> send("GET", Map.of())).hasMessageContaining("perhaps to log in");
    SystemsFixture.assertUnknown(() -> send("PUT", Map.of()));
    answer(202, "queued");
    assertThat(send("PUT", Map.of())).isEqualTo(new Output(202, "queued", false));
    answer(204, "");
    assertThat(send("HEAD", Map.of())).isEqualTo(new Output(204, Map.of(), false));
  }

  @Test
  void notFoundIsAnAnswerOnlyWhereTheStepSaysSoAndThenNothingHasChanged() {
    answer(404, "{}");
    assertThatThrownBy(() -> send("DELETE", Map.of())).hasMessageContaining("does not find it");
    assertThat(handler().act(input("DELETE", Map.of("allowNotFound", true)), on.attempt).changed())
        .isFalse();
  }

  @Test
  void theFieldsOfAnAnswerThatAreNotTheRealOnesAreReported() {
    answer(
        200,
        "{'echo':'%s','password':'hunter2','crlf':'a\\r\\nb','stars':'***'}"
            .formatted(on.played.token()));
    AlterationLog log = new AlterationLog();
    assertThat(log.in(Json.tree(log.during(() -> send("GET", Map.of())))).part("body").parts())
        .containsOnlyKeys("echo", "password", "crlf");
  }

  @Test
  void anAnswerLosesItsCredentialsAndKeepsItsNullsAndDigits() {
    String echo = "{'echo':'%s','password':'hunter2','gone':null,'ids':[1,null,%s]}";
    answer(200, echo.formatted(on.played.token(), "9".repeat(20)));
    assertThat(Json.write(send("GET", Map.of()).body()).replace('"', '\''))
        .isEqualTo(
            "{'echo':'[secret]','gone':null,'ids':[1,null,%s],'password':'(hidden)'}"
                .formatted("9".repeat(20)));
    answer(500, echo.formatted(on.played.token(), 2));
    assertThatThrownBy(() -> send("GET", Map.of()))
        .hasMessageContaining("[secret]")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void aLargeAnswerFailsAReadAndIsLeftOutOfAChange() {
    for (String large : List.of("x".repeat(5 << 20), "[".repeat(40) + "]".repeat(40))) {
      answer(200, large);
      assertThatThrownBy(() -> send("GET", Map.of())).hasMessageContaining("ask for less");
      assertThat(send("PUT", Map.of())).isEqualTo(new Output(200, Map.of(), true));
    }
  }

  @Test
  void aReadMayGet1MiBAndAChangeKeeps32KiB() {
    IntFunction<String> ofBytes = bytes -> "{'a':'%s'}".formatted("x".repeat(bytes - 8));

    answer(200, ofBytes.apply(1 << 20));
    assertThat(Json.write(send("GET", Map.of()).body()).length()).isEqualTo(1 << 20);
    answer(200, ofBytes.apply((1 << 20) + 1));
    assertThatThrownBy(() -> send("GET", Map.of())).hasMessageContaining("ask for less");
    answer(200, ofBytes.apply(32 << 10));
    assertThat(Json.write(send("PUT", Map.of()).body())).hasSize(32 << 10);
    answer(200, ofBytes.apply((32 << 10) + 1));
    assertThat(send("PUT", Map.of())).isEqualTo(new Output(200, Map.of(), true));
  }

  @Test
  void theIdempotencyKeyIsTheTokenOfTheStep() {
    send("POST", PURGE);
    assertThat(received.getFirst().path()).isEqualTo("/api/purge/");
    assertThat(received.getFirst().header("idempotency-key")).isEqualTo(on.attempt.call().token());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PUT    | {'on':false,'share':{'jp':5}} | 200 | {'on':false,'share':{'jp':5.0,'us':1},'v':7} | Happened
          PUT    | {'on':false}  | 200 | {'on':true}           | DidNotHappen
          PUT    | {'on':false}  | 404 | {}                    | DidNotHappen
          PUT    | {'on':'OFF'}  | 200 | {'on':'off'}          | CannotTell
          PUT    | {'on':false}  | 200 | {'data':{'on':false}} | CannotTell
          PUT    | {}            | 200 | {}                    | CannotTell
          PATCH  | {'credit':5}  | 200 | {'credit':105}        | CannotTell
          DELETE | {}            | 410 | gone                  | Happened
          DELETE | {}            | 200 | {}                    | DidNotHappen
          """)
  void aProbeConcludesOnlyWhatItsAnswerShows(
      String method, String sent, int status, String found, String verdict) {
    answer(status, found);
    Input lost = input(method, Map.of("body", Json.read(sent.replace('\'', '"'), Map.class)));
    ProbeAnswer probed = handler().probe(lost, on.attempt);
    assertThat(probed.getClass().getSimpleName()).isEqualTo(verdict);
    assertThat(received).extracting(Request::method).containsExactly("GET");
  }

  @Test
  void aPostThatIsDeclaredAsAReadSendsItsBodyAndChangesNothing() {
    Input search = input("POST", Map.of("path", "/{flag}/_search", "body", Map.of("size", 0)));

    assertThat(handler().contract().facts(on.attempt.input).risk().changes()).isFalse();
    assertThat(handler().act(search, on.attempt).changed()).isFalse();
    assertThat(received.getFirst().body().text()).isEqualTo("{\"size\":0}");
  }

  @Test
  void aSystemInAProtectedAccountGetsSignedReadsAndNoChange() {
    on.configure("health: /healthz", "account: prod");
    send("PUT", Map.of());
    on.configure("prod: { id:", "prod: { protected: true, id:");
    send("GET", Map.of());

    assertThatThrownBy(() -> send("PUT", Map.of())).hasMessageContaining("tasuki.yml protects");
    assertThat(received)
        .hasSize(2)
        .allSatisfy(request ->
            assertThat(request.header("authorization"))
                .contains("AKIATEST/", "/eu-west-1/es/aws4_request"));
  }

  @Test
  void theDoctorReadsTheHealthPathWithTheCredential() {
    SystemCheckup checkup =
        new SystemCheckup(
            Objects.requireNonNull(on.configuration().systems().byName().get("flags")),
            on.apis(),
            Locale.ENGLISH);
    assertThat(checkup.look().getFirst().text()).contains("it answers a read");
    assertThat(received.getFirst().path()).isEqualTo("/api/healthz");
    assertThat(received.getFirst().header("x-api-key")).isEqualTo(on.played.token());
    answer(401, "{}");
    assertThat(checkup.look().getFirst().text()).contains("denies the request");
  }

  @Test
  void thePagingTokenOfAnAnswerIsKeptAndAMaskedValueIsNotSentByAReadEither() {
    answer(200, "{'nextPageToken':'page-2','apiKey':'s3'}");
    JsonNode body = Json.mapper().valueToTree(send("GET", Map.of()).body());

    assertThat(body.path("nextPageToken").asText()).isEqualTo("page-2");
    assertThatThrownBy(
            () -> send("GET", Map.of("query", Map.of("env", body.path("apiKey").asText()))))
        .hasMessageContaining("in place of a credential");
    assertThat(received).hasSize(1);
  }

  @Test
  void anEncodedSlashOfADeclaredPathIsSentAsItIs() {
    on.configure("/flags/oldest", "/flags/shop%2Fold");

    assertThat(
            handler()
                .look(
                    input("DELETE", Map.of("path", "/flags/shop%2Fold", "params", Map.of())),
                    on.attempt)
                .effects())
        .singleElement()
        .asString()
        .contains("/api/flags/shop%2Fold");
  }
}
