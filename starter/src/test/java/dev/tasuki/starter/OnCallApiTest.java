package dev.tasuki.starter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OnCallApiTest {
  private static final String FILE =
      """
      people:
        members:
          aiko: TOKEN
          ben: TOKEN
          chie: TOKEN
          dai: TOKEN
        groups: { "@helpers": [chie] }
        on-call:
          sre: { leader: aiko, rotation: { members: [ben], from: 2026-01-05 }, may-take: ["@helpers"] }
      """;

  @AutoClose private final StarterFixture temporal = StarterFixture.withWorker();

  @AutoClose
  @SuppressWarnings("NullAway.Init")
  private StarterOfFile starter;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    starter = new StarterOfFile(temporal, folder, FILE);
  }

  private String primaryAfter(String member, String body) {
    HttpResponse<String> answer = starter.post(member, "on-call", body);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return StarterFixture.json(answer).at("/primary/0").asText();
  }

  @Test
  void aTakeoverThatTheLeaderEndedIsNotRevivedByTheSameClick() {
    String take = "{'action':'take','schedule':'sre','clickId':'click-0001'}";

    assertThat(primaryAfter("chie", take)).isEqualTo("chie");
    assertThat(primaryAfter("aiko", "{'action':'give-back','schedule':'sre'}")).isEqualTo("ben");
    assertThat(primaryAfter("chie", take)).isEqualTo("ben");
    assertThat(starter.get("dai", "on-call").at("/0/takeovers")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "dai | take      | sre | | 403 | dai may not take",
        "ben | give-back | sre | | 422 | ben has taken over no shift",
        "ben | take      | dba | | 422 | expected one of: sre",
        "ben | steal     | sre | | 400 | expected take",
        "ben | take      | sre | ,'until':'2020-01-01T00:00:00Z' | 422 | has to end after it begins",
        "ben | take      | sre | ,'until':'2199-01-01T00:00:00Z' | 422 | within 14 days",
        "ben | take      | sre | ,'from':'2199-01-01T00:00:00Z'  | 422 | within 60 days"
      })
  void aWrongOrderIsRefused(
      String member,
      String action,
      String schedule,
      @Nullable String more,
      int status,
      String said) {
    HttpResponse<String> answer =
        starter.post(
            member,
            "on-call",
            "{'action':'%s','schedule':'%s'%s}"
                .formatted(action, schedule, more == null ? "" : more));

    assertThat(answer.body()).contains(said);
    assertThat(answer.statusCode()).isEqualTo(status);
  }
}
