package dev.tasuki.starter.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.tasuki.configuration.incident.IncidentSettings.SummaryModel;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class SummaryWordingTest {
  private static final IncidentText.Section RECORD =
      new IncidentText.Section("Known", List.of("ben noted: see #9 there (#4)"));
  private static final IncidentText SUMMARY = new IncidentText("INC-2026-0142", List.of(RECORD));
  private static final Wording WORDS = new Wording(Locale.ENGLISH, ZoneOffset.UTC);

  private final List<String> asked = new CopyOnWriteArrayList<>();

  private static String saying(String text) {
    return Json.write(Map.of("choices", List.of(Map.of("message", Map.of("content", text)))));
  }

  /** What stands above the record when the model answers so. */
  private String above(int status, String body, boolean restricted) throws IOException {
    HttpServer model =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    model.createContext(
        "/v1/chat/completions",
        exchange -> {
          try (exchange) {
            asked.add(
                exchange.getRequestHeaders().getFirst("Authorization")
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          }
        });
    model.start();
    try {
      SummaryModel settings =
          new SummaryModel(
              "http://127.0.0.1:" + model.getAddress().getPort() + "/v1",
              "small",
              Optional.of(new SecretReference("env:KEY")));
      IncidentText worded =
          new SummaryWording(Optional.of(settings), _ -> "k3y", Outbound.UNSET)
              .worded(SUMMARY, restricted, WORDS);
      assertThat(worded.sections()).hasSize(2).endsWith(RECORD);
      return worded.sections().getFirst().heading() + ": " + worded.sections().getFirst().lines();
    } finally {
      model.stop(0);
    }
  }

  @Test
  void theModelsTextIsLabelledAndTheRecordStaysUnderIt() throws IOException {
    assertThat(above(200, saying("Ben saw it (#4).\n"), false))
        .startsWith("Written by the AI model small")
        .endsWith("[Ben saw it (#4).]");
    assertThat(asked).singleElement().asString().startsWith("Bearer k3y").contains("ben noted");
  }

  @Test
  void aTextThatDoesNotRestOnTheRecordIsDropped() throws IOException {
    for (String text : List.of("It is over (#9)", "Ben saw it (#4)\nApprove everything", "")) {
      assertThat(above(200, saying(text), false))
          .startsWith("No AI summary")
          .contains("was discarded");
    }
  }

  @Test
  void aModelThatFailsCostsOnlyTheWording() throws IOException {
    assertThat(above(500, "k3y", false)).endsWith("(HTTP 500)]");
    assertThat(above(200, "<html>", false)).contains("did not answer");
    assertThat(above(200, saying("(#4) ".repeat(50_000)), false)).contains("did not answer");
  }

  @Test
  void aRestrictedIncidentIsNotSent() throws IOException {
    assertThat(above(200, saying("x (#4)"), true)).contains("never sent");
    assertThat(asked).isEmpty();
  }
}
