package dev.tasuki.cli.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.SlackConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.slack.SlackUser;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SlackConnectCommandTest {
  private static final String BOT = "xoxb-hush";
  private static final String SETTINGS = "people:\n  members: { aiko: {} }   # the first\n";

  @TempDir private Path home;

  @AutoClose
  private final FakeSlack slack =
      FakeSlack.start(
          new FakeSlack.Options(
              0,
              BOT,
              "T0TEAM",
              "C0OPS",
              "ops",
              "unused",
              List.of(new SlackUser("U0AIKO", "aiko"), new SlackUser("U0GUEST", "guest")),
              Clock.systemUTC()));

  private Path file;
  private Map<String, String> environment;

  @BeforeEach
  void provideSettings() throws IOException {
    file = Files.writeString(home.resolve("tasuki.yml"), SETTINGS);
    environment = Map.of("TASUKI_CONFIG", file.toString(), "HOME", home.toString());
    slack.directory().set("U0GUEST", "is_restricted", true);
  }

  private CommandRun connect(String... answers) {
    return CommandRun.answering(
        List.of(answers), environment, "slack", "connect", "--api", slack.api());
  }

  private void assertConnected() {
    TasukiConfiguration written =
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
    SlackConfiguration section = written.slack().orElseThrow();
    assertThat(
            List.of(
                section.team(), section.channel(), Secrets.of(Map.of()).find(section.botToken())))
        .containsExactly("T0TEAM", "C0OPS", BOT);
    assertThat(written.people().members().firstEntry().getValue().slackUser()).contains("U0AIKO");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        " C0OPS ",
        "https://acme.slack.com/archives/C0OPS",
        "https://app.slack.com/client/T0TEAM/C0OPS"
      })
  void itLeadsFromTheManifestToATestMessage(String channel) throws IOException {
    CommandRun run = connect(BOT, slack.appToken(), "U0AIKO", channel);

    assertThat(run.code).as(run.err).isZero();
    assertThat(URLDecoder.decode(run.out, StandardCharsets.UTF_8))
        .contains("\"socket_mode_enabled\":true");
    assertThat(slack.messages())
        .singleElement()
        .asString()
        .contains("<@U0AIKO> has connected Tasuki");
    assertConnected();
    String written = Files.readString(file);
    assertThat(written + run.out).contains("# the first").doesNotContain(BOT, slack.appToken());

    assertThat(CommandRun.of(environment, "slack", "connect").code).isZero();
    assertThat(slack.messages()).hasSize(2);
    assertThat(file).hasContent(written);
  }

  @ParameterizedTest
  @CsvSource({
    "0, xoxb-hush-hush, refuses the bot token",
    "0, xapp-hush, begins with xoxb-",
    "1, xapp-hush, refuses the app-level token",
    "2, xoxb-hush, looks like U012AB3CD",
    "2, U0NOBODY, does not know this member",
    "2, U0GUEST, full member",
    "3, '#ops', its link or its id",
    "3, C0OTHER, /invite @Tasuki"
  })
  void aWrongAnswerIsNamedAndNothingIsWritten(int question, String answer, String message) {
    String[] answers = {BOT, slack.appToken(), "U0AIKO", "C0OPS"};
    answers[question] = answer;

    assertThat(connect(answers).err).contains(message).doesNotContain("hush");
    assertThat(file).hasContent(SETTINGS);
    assertThat(home.resolve("secrets")).doesNotExist();
  }

  @Test
  void aMissingScopeIsNamed() {
    slack.takeScope("pins:write");

    assertThat(connect(BOT).err).contains("lacks the scopes pins:write");
  }

  @Test
  void theTrialKeepsItsSlackWhenItsFileIsMadeAgain() throws IOException {
    Path values =
        Files.writeString(
            home.resolve("chart.yml"), SETTINGS + "journal: { folder: data/journal }\n");
    String[] init = {"init", "--from", values.toString(), "--user", "aiko"};
    assertThat(CommandRun.of(environment, init).code).isZero();
    assertThat(connect(BOT, slack.appToken(), "U0AIKO", "C0OPS").code).isZero();

    assertThat(CommandRun.of(environment, init).code).isZero();

    assertConnected();
    assertThat(CommandRun.of(environment, "token", "new", "ben", "--write").err)
        .contains("would not last");
  }
}
