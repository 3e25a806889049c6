package dev.tasuki.starter.slack.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentCommandNames;
import org.junit.jupiter.api.Test;

final class SlackIncidentCommandsTest {
  @Test
  void everyCommandOfUsersHasAWord() {
    assertThat(IncidentCommands.ALL)
        .extracting(IncidentCommands.Form::word)
        .containsAll(IncidentCommandNames.ofUsers());
  }
}
