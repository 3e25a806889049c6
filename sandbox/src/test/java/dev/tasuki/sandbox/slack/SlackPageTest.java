package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.slack.dialog.Declined;
import dev.tasuki.starter.slack.dialog.Dialogs;
import dev.tasuki.starter.slack.dialog.PersonRequest;
import dev.tasuki.starter.slack.dialog.SlackRequest;
import dev.tasuki.testing.MarkdownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the tables of {@code slack-commands.md} with what {@link Dialogs} accepts. They are
 * written by hand, because the product has no description of each command.
 */
final class SlackPageTest {
  private static final Path SOURCES =
      MarkdownPage.CHECKOUT.resolve("starter/src/main/java/dev/tasuki/starter/slack/dialog");

  /** Other spellings, which the page leaves out. */
  private static final Set<String> HIDDEN = Set.of("--help", "oncall");

  @AutoClose private final SlackFixture fixture;
  private final Dialogs dialogs;

  SlackPageTest() throws IOException {
    fixture = new SlackFixture();
    dialogs =
        new Dialogs(
            fixture.service,
            fixture.incidents,
            fixture.status,
            fixture.configuration,
            fixture.clock);
  }

  @ParameterizedTest
  @ValueSource(strings = {"slack-commands.md", "slack-commands.ja.md"})
  void thePageHasEveryCommandAndNoOther(String page) {
    Set<String> shown = new TreeSet<>(rows(page).keySet());
    shown.addAll(HIDDEN);

    assertThat(shown).as("the commands of %s", page).hasSameElementsAs(dialogs.words());
  }

  /** Each word in the dialogs' code is tried as an option of each command. */
  @ParameterizedTest
  @ValueSource(strings = {"slack-commands.md", "slack-commands.ja.md"})
  void thePageHasTheOptionsOfEachCommand(String page) throws IOException {
    Set<String> candidates = new TreeSet<>();
    try (Stream<Path> files = Files.list(SOURCES)) {
      for (Path file : files.toList()) {
        candidates.addAll(all("\"([a-z][-a-z]*)\"", Files.readString(file)));
      }
    }
    // The page explains this option once, for all commands.
    candidates.remove("reason");
    Map<String, String> rows = rows(page);
    // These share the check of "on-call take", but do not use its options.
    rows.keySet().removeAll(Set.of("on-call", "on-call give-back"));
    List<String> strict = rows.keySet().stream().filter(this::refusesOnlyAnAddedOption).toList();

    assertThat(strict)
        .contains("stop", "freezes declare")
        .allSatisfy(
            command ->
                assertThat(options(rows.getOrDefault(command, "")))
                    .as("the options of %s in %s", command, page)
                    .hasSameElementsAs(
                        candidates.stream()
                            .filter(it -> refusesOnlyAnAddedOption(command + " " + it + "=x"))
                            .toList()));
    // What "start" does not take for itself is a parameter of the runbook.
    assertThat(options(rows.getOrDefault("start", "")))
        .hasSameElementsAs(
            all(
                "take\\.apply\\(\"(?!reason)([-a-z]+)\"",
                Files.readString(SOURCES.resolve("StartDialog.java"))));
  }

  /** A dialog names the first unknown option in alphabetical order, and then does nothing. */
  private boolean refusesOnlyAnAddedOption(String line) {
    Person alice = new Person("alice", List.of("@sre-oncall"));
    SlackRequest request =
        new SlackRequest(
            JsonNodeFactory.instance
                .objectNode()
                .put("command", "/runbook")
                .put("text", line + " zzz=x"));
    try {
      var _ = dialogs.answer(new PersonRequest(request, alice, alice, Locale.ENGLISH));
      return false;
    } catch (Declined refusal) {
      return refusal.markup(Locale.ENGLISH).contains("takes no \"zzz\"");
    }
  }

  /** The first cell of each row, by the words of each command in that cell. */
  private static Map<String, String> rows(String page) {
    Map<String, String> rows = new TreeMap<>();
    for (String cell :
        all("(?m)^\\| (`/runbook[^|]*)", MarkdownPage.of("docs/reference/" + page).text())) {
      all("`/runbook((?: [a-z][-a-z]*)*)", cell).forEach(words -> rows.put(words.strip(), cell));
    }
    return rows;
  }

  private static List<String> options(String cell) {
    return all("--(?!reason)([-a-z]+)", cell);
  }

  private static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
  }
}
