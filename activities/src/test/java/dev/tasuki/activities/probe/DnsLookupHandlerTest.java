package dev.tasuki.activities.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.catalogue.probe.DnsLookup;
import dev.tasuki.values.error.RunbookError;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DnsLookupHandlerTest {
  private static final String ZONE =
      """
      @ SOA ns admin 7 1 1 1 1
      @ NS ns
      @ MX 10 mail
      @ CAA 0 issue "ca.test"
      shop 20 CNAME lb
      lb 60 A 203.0.113.9
      lb 60 A 203.0.113.1
      lb AAAA 2001:db8::1
      _db._tcp SRV 1 2 5432 db
      _note TXT "one\\027 " "text"
      $GENERATE 1-200 many A 203.0.113.$
      """;

  @AutoClose private final ZoneServer server;
  private final HandlersOfYaml handlers;

  DnsLookupHandlerTest() throws IOException {
    server = new ZoneServer(ZONE);
    handlers =
        HandlersOfYaml.of(
            "probes: { resolvers: { default: { servers: [127.0.0.1], port: %d } } }"
                .formatted(server.port()));
  }

  private DnsLookup.Output ask(String name, String type) {
    return handlers.act(
        DnsLookup.CONTRACT, Map.of("name", name, "type", type, "resolver", "default"));
  }

  @Test
  void recordsComeWithAliasesTheShortestTimeAndWhoAnswered() {
    assertThat(ask("shop.test", "A"))
        .isEqualTo(
            new DnsLookup.Output(
                true,
                List.of("203.0.113.1", "203.0.113.9"),
                20,
                "",
                "127.0.0.1:" + server.port(),
                List.of("lb.test")));
    assertThat(ask("lb.test", "AAAA").records()).containsExactly("2001:db8::1");
    assertThat(ask("test", "MX").records()).containsExactly("10 mail.test");
    assertThat(ask("test", "CAA").records()).containsExactly("0 issue \"ca.test\"");
    assertThat(ask("_db._tcp.test", "SRV").records()).containsExactly("1 2 5432 db.test");
    assertThat(ask("_note.test", "TXT").records()).containsExactly("one text");
    assertThat(ask("many.test", "A").records()).as("too many for a datagram").hasSize(50);
  }

  @Test
  void noNameNoRecordsAndNoServerAreDifferentAnswers() throws IOException {
    assertThat(ask("none.test", "A").error()).isEqualTo("NXDOMAIN");
    assertThat(ask("shop.test", "TXT"))
        .extracting("found", "error")
        .containsExactly(false, "NODATA");
    handlers.fails(
        RunbookError.INPUT_INVALID,
        DnsLookup.CONTRACT,
        Map.of("name", "a..test", "resolver", "default"));
    server.close();
    assertThat(ask("shop.test", "A")).extracting("found", "resolver").containsExactly(false, "");
  }

  @Test
  void afterRubbishItAsksAgain() {
    server.faults.add(answer -> Arrays.copyOf(answer, 15));
    assertThat(ask("lb.test", "A").found()).isTrue();
    assertThat(server.faults).isEmpty();
  }
}
