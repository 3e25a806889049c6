package dev.tasuki.activities.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.catalogue.probe.HttpProbe;
import dev.tasuki.catalogue.probe.InspectTls;
import dev.tasuki.catalogue.probe.SqlProbe;
import dev.tasuki.catalogue.probe.TcpProbe;
import dev.tasuki.configuration.systems.ProbeSettings;
import dev.tasuki.values.error.RunbookError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProbesIT {
  private static final String ALLOW =
      "probes: { allow: [{ hosts: [shop.test, gone.invalid, 127.0.0.1], secrets: [secret:env/SECRET, secret:env/LOGIN], database-tls: none }] }\n";
  private static final HandlersOfYaml HANDLERS = HandlersOfYaml.of(HandlersOfYaml.LOOPBACK + ALLOW);

  private static Map<String, Object> sql(String engine, String host, int port) {
    return Map.of(
        "engine",
        engine,
        "host",
        host,
        "port",
        port,
        "database",
        "shop",
        "credentials",
        "secret:env/LOGIN",
        "timeout",
        "2s");
  }

  private static HttpProbe.Output http(String says, String timeout) throws IOException {
    try (RawServer server = new RawServer(says)) {
      return HANDLERS.act(
          HttpProbe.CONTRACT,
          Map.of(
              "url",
              "http://shop.test:" + server.port(),
              "timeout",
              timeout,
              "bearer",
              "secret:env/SECRET"));
    }
  }

  @Test
  void noProbeReachesAnUnlistedHostOrAListedNameOfThisMachine() throws IOException {
    try (RawServer server = new RawServer("")) {
      Map.of(
              "other.test",
              HANDLERS,
              "shop.test",
              HandlersOfYaml.of(ALLOW),
              "127.0.0.1",
              HandlersOfYaml.of(ALLOW))
          .forEach((host, handlers) -> {
            Map<String, Object> place = Map.of("host", host, "port", server.port());
            handlers.fails(RunbookError.ADDRESS_REFUSED, TcpProbe.CONTRACT, place);
            handlers.fails(RunbookError.ADDRESS_REFUSED, InspectTls.CONTRACT, place);
            handlers.fails(
                RunbookError.ADDRESS_REFUSED,
                SqlProbe.CONTRACT,
                sql("postgres", host, server.port()));
            handlers.fails(
                RunbookError.ADDRESS_REFUSED,
                HttpProbe.CONTRACT,
                Map.of("url", "http://" + host + ":" + server.port()));
          });
      HANDLERS.fails(
          RunbookError.INPUT_INVALID,
          HttpProbe.CONTRACT,
          Map.of("url", "http://shop.test@other.test:" + server.port()));
      HANDLERS.fails(
          RunbookError.SECRET_UNRESOLVED,
          HttpProbe.CONTRACT,
          Map.of("url", "http://shop.test:" + server.port(), "bearer", "secret:env/OTHER"));
      assertThat(server.connections()).isZero();
    }
  }

  @Test
  void hostsAreListedByNameDomainNetworkAndPort() {
    var entry =
        new ProbeSettings.AllowedHosts(
            List.of("*.shop.test", "10.2.0.0/15"),
            List.of(443),
            Optional.empty(),
            List.of(),
            "",
            ProbeSettings.DatabaseTls.VERIFY,
            Optional.empty());
    assertThat(List.of("A.b.SHOP.test", "10.2.0.0", "10.3.255.255"))
        .allMatch(host -> entry.has(host, 443))
        .noneMatch(host -> entry.has(host, 80));
    assertThat(
            List.of(
                "shop.test",
                "myshop.test",
                "a.shop.test.other",
                "10.4.0.0",
                "010.2.0.1",
                "10.2.0.1.other"))
        .noneMatch(host -> entry.has(host, 443));
  }

  @Test
  void tcpTellsOpenFromClosedFromUnknown() throws IOException {
    try (RawServer server = new RawServer("")) {
      assertThat(
              HANDLERS
                  .act(TcpProbe.CONTRACT, Map.of("host", "shop.test", "port", server.port()))
                  .ok())
          .isTrue();
      assertThat(
              HANDLERS
                  .act(TcpProbe.CONTRACT, Map.of("host", "gone.invalid", "port", server.port()))
                  .error())
          .isEqualTo("the name does not resolve");
    }
    assertThat(
            HANDLERS.act(TcpProbe.CONTRACT, Map.of("host", "shop.test", "port", RawServer.away())))
        .extracting("ok", "error")
        .containsExactly(false, "connection refused");
  }

  @Test
  void aTokenIsSentAndItsEchoIsRemovedEvenAtTheCut() {
    try (LoopbackServer server =
        new LoopbackServer(exchange -> {
          String token =
              exchange.getRequestHeaders().getFirst("Authorization").replace("Bearer ", "");
          LoopbackServer.answer(
              exchange,
              503,
              "text/plain",
              "\u001b" + token + "停".repeat(4_065) + token.repeat(50_000));
        })) {
      HttpProbe.Output seen =
          HANDLERS.act(
              HttpProbe.CONTRACT,
              Map.of("url", server.url(), "bearer", "secret:env/SECRET", "timeout", "15s"));
      assertThat(seen).extracting("ok", "reachable", "status").containsExactly(false, true, 503L);
      assertThat(seen.body()).startsWith("[secret]停").hasSize(4096);
    }
  }

  @Test
  void aRedirectIsToldAndNotFollowed() throws IOException {
    try (RawServer other = new RawServer("")) {
      String there = "http://127.0.0.1:" + other.port() + "/login";
      assertThat(
              http(
                  "HTTP/1.1 302 Found\r\nContent-Length: 0\r\nLocation: "
                      + there
                      + "?code=1\r\n\r\n",
                  "15s"))
          .extracting("ok", "status", "location")
          .containsExactly(false, 302L, there);
      assertThat(other.connections()).isZero();
    }
  }

  @Test
  void halfAnAnswerAndRubbishAreNotOk() throws IOException {
    assertThat(http("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nha", "1s"))
        .extracting("ok", "error")
        .containsExactly(false, "timed out");
    assertThat(http(HandlersOfYaml.SECRET + "\r\n", "15s").error())
        .contains("Unexpected status line");
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgres", "mysql", "sqlserver"})
  void aDatabaseThatIsAwaySilentOrSomethingElseIsAnAnswer(String engine) throws IOException {
    assertThat(HANDLERS.act(SqlProbe.CONTRACT, sql(engine, "127.0.0.1", RawServer.away())).ok())
        .isFalse();
    for (String says : List.of("", "Error: this is no database\r\n")) {
      try (RawServer server = new RawServer(says)) {
        assertThat(HANDLERS.act(SqlProbe.CONTRACT, sql(engine, "127.0.0.1", server.port())).error())
            .isNotEmpty();
        assertThat(server.connections()).isPositive();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select 1) delete t commit (select 1",
        "select '(') delete t (select ')'",
        "select 1 /*(*/) delete t (select 1",
        "select 1 [a]](]) delete t (select 1",
        "select 1 a into t",
        "exec x",
        "select 1; commit",
        "select * from openquery(a, 'x')"
      })
  void aStatementForSqlServerCannotLeaveItsParentheses(String query) {
    assertThatThrownBy(() -> ReadingStatement.of(query, SqlEngine.SQLSERVER))
        .hasMessageContaining("was not sent");
    assertThat(ReadingStatement.of("select count(*) [a)], 'it''s)' from t;", SqlEngine.SQLSERVER))
        .isEqualTo("(select count(*) [a)], 'it''s)' from t)");
  }
}
