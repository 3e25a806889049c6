package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.TwoPrograms.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FollowedNamesTest {
  private final TwoPrograms story =
      new TwoPrograms()
          .withoutTheRelease()
          .web("env", "[]")
          .web("envFrom", "[]")
          .about("Deployment/web");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "db:5432 - no response",
        "INFO still waiting for db...",
        "ERROR the call to db timed out"
      })
  void aServiceInAnyLineIsACall(String line) {
    assertThat(story.repeats("web", 200, NOW, line).crashes("db", "no license").causes())
        .containsExactly("crash Deployment/db manual");
  }

  @Test
  void aHealthyServiceInALineIsNoCause() {
    assertThat(story.repeats("web", 200, NOW, "db:5432 - accepting connections").causes())
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"INFO all is well", "INFO welcome, user db", "INFO opened /var/db/mail"})
  void aFailingNeighbourThatIsNotCalledIsMentionedAndNotBlamed(String line) {
    assertThat(story.repeats("web", 200, 270, line).finding()).doesNotContain("Deployment/db");
    assertThat(story.crashes("db", "no license").causes()).isEmpty();
    assertThat(story.finding()).contains("Pods of Deployment/db also fail");
    assertThat(story.crashes("web", "no grid").finding())
        .contains("no grid", "Pods of Deployment/db also fail");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "env|[{'name':'PGHOST','value':'db'},{'name':'PGPORT','value':'%d'}]",
        "env|[{'name':'STORE','value':'store://db:%d'}]",
        "command|['sync','-h','db','-p','%d']",
        "command|['sync','--store-host=db','--store-port=%d']"
      })
  void aRefusedConnectionWithoutAnAddressIsComparedWithTheSettings(String field, String value) {
    story.crashes("web", "Error: Connection refused");

    assertThat(story.web(field, value.formatted(5432)).causes())
        .containsExactly("crash Deployment/web manual");
    assertThat(story.web(field, value.formatted(5433)).causes())
        .containsExactly("wrong-address Deployment/web manual");
    assertThat(story.finding()).contains("db:5433", "only port 5432");
  }

  @Test
  void aSettingThatStillNamesLocalhostIsAWrongAddress() {
    story
        .web("env", "[{'name':'STORE','value':'localhost:5432'}]")
        .crashes("web", "Error: Connection refused");

    assertThat(story.causes()).containsExactly("wrong-address Deployment/web manual");
  }
}
