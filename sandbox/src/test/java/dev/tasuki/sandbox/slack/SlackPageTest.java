package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.slack.dialog.Declined;
import dev.tasuki.starter.slack.dialog.Dialogs;
import dev.tasuki.starter.slack.dialog.PersonRequest;
import dev.tasuki.starter.slack.dialog.SlackReply;
import dev.tasuki.starter.slack.dialog.SlackRequest;
import dev.tasuki.starter.slack.help.SlackHelp;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.testing.ReferencePage;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Generates {@code slack-commands.md} from the help, and compares that with what Slack accepts. */
final class SlackPageTest {
  private static final Path SOURCES =
      MarkdownPage.CHECKOUT.resolve("starter/src/main/java/dev/tasuki/starter/slack/dialog");

  /** Other spellings, which the help leaves out. */
  private static final Set<String> HIDDEN = Set.of("--help", "oncall", "drill");

  @AutoClose private final SlackFixture fixture;
  private final Dialogs dialogs;

  SlackPageTest() throws IOException {
    fixture = new SlackFixture();
    dialogs =
        new Dialogs(
            fixture.service,
            fixture.incidents,
            fixture.status,
            fixture.standing,
            fixture.configuration,
            fixture.clock);
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void thePageIsCurrent(Locale language) throws IOException {
    ReferencePage page = new ReferencePage("slack-commands", language);
    for (SlackHelp.Section section : SlackHelp.SECTIONS) {
      page.add("## " + section.title().in(language));
      page.table(
          page.either("command|what it does", "コマンド|説明"),
          section.commands().stream()
              .map(usage -> List.of(forms(usage), usage.description().in(language)))
              .toList());
    }
    page.assertCurrent(getClass());
  }

  @Test
  void theHelpExplainsTheNamedCommandAndItsSubcommands() {
    assertThat(said("help Freezes"))
        .contains("freezes declare NAME", "it covers everything", "freezes lift NAME")
        .doesNotContain("/runbook pause");
    assertThat(said("help freezes lift")).contains("lift NAME").doesNotContain("declare NAME");
    assertThat(said("help abort")).contains("stop RUN --leave REASON");
    assertThat(said("help incident")).isEqualTo(said("incident help"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"help", "help freez", "help me please", "help \" \""})
  void theHelpListsTheCommandsUnlessOneIsNamed(String line) {
    assertThat(said(line)).contains("What you can type");
  }

  @Test
  void theHelpHasEveryCommandAndNoOther() {
    Set<String> shown = new TreeSet<>(rows().keySet());
    shown.addAll(HIDDEN);

    assertThat(shown).hasSameElementsAs(dialogs.words());
  }

  /** Each word in the dialogs' code is tried as an option of each command. */
  @Test
  void theHelpHasTheOptionsOfEachCommand() throws IOException {
    Set<String> candidates = new TreeSet<>();
    try (Stream<Path> files = Files.list(SOURCES)) {
      for (Path file : files.toList()) {
        candidates.addAll(all("\"([a-z][-a-z]*)\"", Files.readString(file)));
      }
    }
    // The page explains this option once, for all commands.
    candidates.remove("reason");
    Map<String, String> rows = rows();
    // These share the check of "on-call take", but do not use its options.
    rows.keySet().removeAll(Set.of("on-call", "on-call give-back"));
    List<String> strict = rows.keySet().stream().filter(this::refusesOnlyAnAddedOption).toList();

    assertThat(strict)
        .contains("stop", "freezes declare")
        .allSatisfy(command ->
            assertThat(options(rows.getOrDefault(command, "")))
                .as("the options of %s", command)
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
    try {
      var _ = answer(line + " zzz=x");
      return false;
    } catch (Declined refusal) {
      return refusal.markup(Locale.ENGLISH).contains("takes no \"zzz\"");
    }
  }

  private SlackReply answer(String line) {
    Person alice = new Person("alice", List.of("@sre-oncall"));
    SlackRequest request =
        new SlackRequest(
            JsonNodeFactory.instance.objectNode().put("command", "/runbook").put("text", line));
    return dialogs.answer(new PersonRequest(request, alice, alice, Locale.ENGLISH));
  }

  private String said(String line) {
    return ((SlackReply.Said) answer(line)).text();
  }

  /** The first cell of each row, by the words of each command in that cell. */
  private static Map<String, String> rows() {
    Map<String, String> rows = new TreeMap<>();
    for (SlackHelp.Section section : SlackHelp.SECTIONS) {
      for (SlackHelp.Usage usage : section.commands()) {
        String cell = forms(usage);
        all("`/runbook((?: [a-z][-a-z]*)*)", cell).forEach(words -> rows.put(words.strip(), cell));
      }
    }
    return rows;
  }

  private static String forms(SlackHelp.Usage usage) {
    return "`" + String.join("`<br>`", usage.forms()) + "`";
  }

  private static List<String> options(String cell) {
    return all("--(?!reason)([-a-z]+)", cell);
  }

  private static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
  }
}
