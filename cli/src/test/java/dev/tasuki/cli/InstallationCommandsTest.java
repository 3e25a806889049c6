package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Token;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDate;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a team types while it installs Tasuki, as far as no server is needed for it. */
final class InstallationCommandsTest {
  private static final Pattern TOKEN = Pattern.compile("(?m)^tsk_[A-Za-z0-9_-]{43}$");

  @TempDir Path folder;

  private Path configuration(String text) throws IOException {
    return Files.writeString(folder.resolve("tasuki.yml"), text);
  }

  /** The lines that a command printed for tasuki.yml: all from this key on, to the next blank. */
  private TasukiConfiguration taken(String printed, String from) throws IOException {
    int begin = printed.indexOf("\n" + from + ":\n") + 1;
    Path file =
        Files.writeString(
            folder.resolve("taken.yml"), printed.substring(begin, printed.indexOf("\n\n", begin)));
    return ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
  }

  @Test
  void aPersonsTokenIsShownOnceAndItsLinesAreAsTasukiReadsThem() throws IOException {
    CommandRun run = CommandRun.of(Map.of(), "token", "new", "aiko", "--expires", "2027-03-31");
    assertThat(run.code).as(run.err).isZero();
    Matcher token = TOKEN.matcher(run.out);
    assertThat(token.find()).isTrue();
    assertThat(taken(run.out, "people").people().members().get("aiko"))
        .satisfies(aiko ->
            assertThat(aiko.tokens())
                .containsExactly(
                    new Token(Json.digestOfText(token.group()), LocalDate.of(2027, 3, 31))));
    assertThat(run.out).contains("~/.config/tasuki/credentials", "has no user \"aiko\" yet");
  }

  @Test
  void aTokenInAFileIsReadableByItsOwnerAloneAndNotOnTheScreen() throws IOException {
    Path file = folder.resolve("token");
    CommandRun run =
        CommandRun.of(Map.of(), "token", "new", "alert:main", "--out", file.toString());
    assertThat(run.code).as(run.err).isZero();
    assertThat(Files.readString(file)).containsPattern(TOKEN);
    assertThat(run.out)
        .doesNotContainPattern("tsk_")
        .contains("tokens: [\"file:" + file + "\"]", "/alerts/main", "credentials_file");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    CommandRun again =
        CommandRun.of(Map.of(), "token", "new", "alert:main", "--out", file.toString());
    assertThat(again.code).isEqualTo(1);
    assertThat(again.err).contains("already exists");
  }

  @Test
  void aNameOrDateThatCannotBeIsToldWithWhatCan() {
    assertThat(CommandRun.of(Map.of(), "token", "new", "Aiko S").err).contains("such as \"aiko\"");
    assertThat(CommandRun.of(Map.of(), "token", "new", "aiko", "--expires", "soon").err)
        .contains("\"soon\" is not a date", "2027-03-31");
    CommandRun past = CommandRun.of(Map.of(), "token", "new", "aiko", "--expires", "2026-11-22");
    assertThat(past.code).isEqualTo(2);
    assertThat(past.err).contains("2026-11-22 has already passed");
  }

  @Test
  void setupPrintsTheLinesForWhomeverMayRunThemAndDoesNothing() throws IOException {
    Path file = configuration("temporal: { address: \"127.0.0.1:1\", namespace: \"our runs\" }\n");
    CommandRun run = CommandRun.of(Map.of(), "setup", "--config", file.toString(), "--print");
    assertThat(run.code).as(run.err).isZero();
    assertThat(run.out.lines())
        .allMatch(line -> line.startsWith("#") || line.startsWith("temporal operator "))
        .contains(
            "temporal operator search-attribute create --address 127.0.0.1:1"
                + " --namespace 'our runs' --name TasukiTags --type KeywordList");
    assertThat(folder.toFile().list()).containsExactly("tasuki.yml");
  }

  @Test
  void withoutATasukiYmlItIsSaidHowToNameOne() throws IOException {
    assertThat(CommandRun.of(Map.of(), "doctor").err).contains("--config FILE", "TASUKI_CONFIG");
    Path wrong = configuration("temporal: { adress: a }\n");
    CommandRun run = CommandRun.of(Map.of("TASUKI_CONFIG", wrong.toString()), "doctor");
    assertThat(run.code).isEqualTo(1);
    assertThat(run.err).contains("did you mean \"address\"?");
  }

  @Test
  void theLinesOfASystemNeedNoRestartAndShowTheKeyOfAnAgent() {
    assertThat(CommandRun.of(Map.of(), "token", "new", "api:holmes").out)
        .contains("without a restart", "\n      # agent: { per-hour: 30 }");
  }
}
