package dev.tasuki.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.cli.CommandRun;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlackCommandTest {
  @TempDir Path folder;

  private CommandRun manifest(String configuration, String... more) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), configuration);
    String[] arguments = new String[more.length + 4];
    arguments[0] = "slack";
    arguments[1] = "manifest";
    arguments[2] = "--config";
    arguments[3] = file.toString();
    System.arraycopy(more, 0, arguments, 4, more.length);
    return CommandRun.of(Map.of(), arguments);
  }

  @Test
  void theManifestNamesTheStarterOfTheConfiguration() throws IOException {
    CommandRun run = manifest("links: { starter: \"https://tasuki.example.com/\" }\n");
    assertThat(run.code).isZero();
    assertThat(run.out)
        .startsWith("display_information:\n  name: Tasuki\n")
        .contains("    url: https://tasuki.example.com/slack/commands\n")
        .contains("    request_url: https://tasuki.example.com/slack/interactivity\n")
        .contains(
            """
                - channels:history
                - channels:manage
                - channels:read
                - chat:write
                - commands
                - groups:history
                - groups:read
                - groups:write
                - pins:write
                - users:read
            """);
    assertThat(run.err).contains("From a manifest");
  }

  @Test
  void theAddressCanBeGivenAndTheTextsAreInTheLanguageOfTheChannel() throws IOException {
    CommandRun run =
        manifest("language: ja\n", "--url", "https://ops.example.com/tasuki", "--output", "json");
    JsonNode json = Json.mapper().readTree(run.out);
    assertThat(json.at("/features/slash_commands/0/url").asText())
        .isEqualTo("https://ops.example.com/tasuki/slack/commands");
    assertThat(json.at("/display_information/description").asText()).contains("ランブック");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://tasuki.example.com",
        "tasuki.example.com",
        "https://",
        "https://user:word@tasuki.example.com",
        "https://tasuki.example.com?a=b",
        "https://tasuki .example.com"
      })
  void whatSlackCannotPostToIsRefusedBeforeItIsPrinted(String url) throws IOException {
    CommandRun run = manifest("{}\n", "--url", url);
    assertThat(run.code).isEqualTo(2);
    assertThat(run.out).isEmpty();
    assertThat(run.err).contains("\"" + url + "\"").contains("https://tasuki.example.com");
  }

  @Test
  void theAddressOfThisMachineIsNoneForSlack() throws IOException {
    CommandRun run = manifest("{}\n");
    assertThat(run.code).isEqualTo(2);
    assertThat(run.err).contains("http://localhost:8080").contains("links.starter");
  }
}
