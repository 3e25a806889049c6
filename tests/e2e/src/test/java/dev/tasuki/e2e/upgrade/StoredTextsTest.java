package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * A run stores the keys of its texts, and no English. The keys of the last release are read from
 * Git's history. They include those that it kept for the releases before it.
 */
final class StoredTextsTest {
  private static final Pattern ARGUMENT = Pattern.compile("\\{[+#]?([0-9])");

  @Test
  void everyMessageOfTheLastReleaseIsStillASentence() throws IOException {
    String commit = ReleasedBuild.commitInHistory(ReleasedBuild.formats().getLast());
    Properties storedNames = read(commit, "*/texts/stored-keys.properties");
    // 0.6.0 used the files "released" only to translate English that was stored without a key.
    Properties messages = read(commit, "*/texts/message/*_en.properties", ":!*/released*");

    assertThat(messages.stringPropertyNames())
        .isNotEmpty()
        .filteredOn(key -> !isShown(storedNames.getProperty(key, key), messages.getProperty(key)))
        .as("keys that are gone or need more arguments; keep their sentences in message/retired")
        .isEmpty();
  }

  /** A text that cannot be rendered shows its stored form. */
  private static boolean isShown(String storedName, String released) {
    int arguments =
        ARGUMENT
            .matcher(released)
            .results()
            .mapToInt(it -> Integer.parseInt(it.group(1)) + 1)
            .max()
            .orElse(0);
    List<String> form = new ArrayList<>(List.of(storedName));
    form.addAll(Collections.nCopies(arguments, "1"));
    return !Json.convert(form, Text.class).english().equals(form.toString());
  }

  private static Properties read(String commit, String... files) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of("git", "-C", ReleasedBuild.HOME.toString(), "grep", "-h", "", commit, "--"));
    command.addAll(List.of(files));
    Properties all = new Properties();
    all.load(new StringReader(ProgramOutput.of(command).ofSuccess()));
    return all;
  }
}
