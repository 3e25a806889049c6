package dev.tasuki.slack.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SlackAppTest {
  static Stream<Locale> languages() {
    return Stream.of(Locale.ENGLISH, Locale.JAPANESE);
  }

  @ParameterizedTest
  @MethodSource("languages")
  void slackFindsTheStarterAndItsOwnLimitsKept(Locale language) {
    JsonNode manifest =
        Json.mapper()
            .valueToTree(
                SlackApp.manifest(Optional.of("https://tasuki.example.com"), false, language));
    JsonNode command = manifest.at("/features/slash_commands/0");
    assertThat(command.path("command").asText()).isEqualTo("/runbook");
    assertThat(command.path("url").asText()).isEqualTo("https://tasuki.example.com/slack/commands");
    assertThat(manifest.at("/settings/interactivity/request_url").asText())
        .isEqualTo("https://tasuki.example.com/slack/interactivity");
    assertThat(manifest.at("/oauth_config/scopes/bot")).hasSize(SlackApp.scopes(false).size());
    assertThat(manifest.at("/display_information/name").asText()).hasSizeBetween(1, 35);
    assertThat(manifest.at("/display_information/description").asText()).hasSizeBetween(1, 140);
    assertThat(command.path("description").asText()).hasSizeBetween(1, 2000);
    assertThat(command.path("usage_hint").asText()).hasSizeBetween(1, 1000);
  }

  @Test
  void socketModeNamesNoAddressAndUserGroupsAreReadOnlyWhereTheyAreUsed() {
    assertThat(Json.write(SlackApp.manifest(Optional.empty(), false, Locale.ENGLISH)))
        .contains("\"socket_mode_enabled\":true", SlackApp.ABOUT)
        .doesNotContain("url", "usergroups:read");
    assertThat(SlackApp.scopes(true)).contains("usergroups:read");
  }
}
