package dev.tasuki.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WriteOptionTest {
  private static final String SETTINGS = "# 本番\npeople:\n  members: { aiko: {} }   # on call\n";

  @TempDir private Path folder;
  private Path file;

  @BeforeEach
  void provideSettings() throws IOException {
    file = Files.writeString(folder.resolve("tasuki.yml"), SETTINGS);
  }

  private CommandRun atATerminal(String... arguments) {
    return CommandRun.answering(List.of(""), Map.of("TASUKI_CONFIG", file.toString()), arguments);
  }

  private CommandRun key(String id, String kind) {
    return atATerminal("keys", "new", kind, "--id", id, "--file", folder.resolve(id).toString());
  }

  private TasukiConfiguration written() {
    return ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SETTINGS,
        "\uFEFF" + SETTINGS,
        "# 本番",
        "# 本番\r\npeople:\r\n  members:\r\n    aiko: {}"
      })
  void aTokenIsAddedAndTheCommentsStay(String before) throws IOException {
    Files.writeString(file, before);

    CommandRun run = atATerminal("token", "new", "aiko");

    assertThat(run.code).as(run.err).isZero();
    String token =
        run.out.lines().filter(line -> line.startsWith("tsk_")).findFirst().orElseThrow();
    assertThat(written().people().members().firstEntry().getValue().tokens().getFirst().hash())
        .isEqualTo(Json.digestOfText(token));
    assertThat(Files.readString(file)).contains("# 本番").doesNotContain(token);
    assertThat(run.out).doesNotContain("hash:");
  }

  @Test
  void aScriptStillGetsTheLinesAndAnUnchangedFile() {
    assertThat(CommandRun.of(Map.of(), "token", "new", "aiko", "--config", file.toString()).out)
        .contains("hash:");
    assertThat(atATerminal("token", "new", "aiko", "--no-write").out).contains("hash:");
    assertThat(file).hasContent(SETTINGS);
  }

  @Test
  void aNewClientOrIntegrationMayStartNothing() {
    assertThat(atATerminal("token", "new", "api:holmes").err).isEmpty();
    assertThat(atATerminal("token", "new", "alert:main").err).isEmpty();

    assertThat(written().api().clients().firstEntry().getValue().runbooks()).isEmpty();
    Integration main = written().alerts().firstEntry().getValue();
    assertThat(main.targets()).isEmpty();
    assertThat(Secrets.of(Map.of()).find(main.tokens().getFirst())).startsWith("tsk_");
  }

  @Test
  void aSecondKeyIsKnownButDoesNotReplaceTheFirst() {
    for (String kind : List.of("write", "history", "journal")) {
      assertThat(key(kind + "-1", "--" + kind).out).contains("added").doesNotContain("earlier key");
      assertThat(key(kind + "-2", "--" + kind).out).contains("earlier key");
    }
    assertThat(key("reviewer", "--reviewing").err).isEmpty();

    Keys keys = written().keys();
    assertThat(keys.signing().orElseThrow().id()).isEqualTo("write-1");
    assertThat(keys.verifying()).containsOnlyKeys("write-1", "write-2");
    assertThat(keys.reviewing()).containsOnlyKeys("reviewer");
    assertThat(keys.history().orElseThrow().current()).isEqualTo("history-1");
    assertThat(written().journal().orElseThrow().verifying())
        .containsOnlyKeys("journal-1", "journal-2");
  }

  @Test
  void aKeyThatTheFileWouldRefuseIsNotMade() throws IOException {
    assertThat(key("one", "--write").code).isZero();
    Files.delete(folder.resolve("one"));
    String before = Files.readString(file);

    assertThat(key("one", "--write").err).contains("twice");
    assertThat(folder.toFile().list()).containsExactly("tasuki.yml");
    assertThat(Files.readString(file)).isEqualTo(before);
  }
}
