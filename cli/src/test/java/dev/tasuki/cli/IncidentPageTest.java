package dev.tasuki.cli;

import static dev.tasuki.testing.ReferencePage.code;
import static dev.tasuki.testing.ReferencePage.prose;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.testing.ReferencePage;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Generates {@code incident-commands.md} from the terminal's parser and from Slack's help, which
 * {@code SlackIncidentCommandsTest} compares with what Slack accepts.
 */
final class IncidentPageTest {
  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void thePageHasEveryCommandInBothForms(Locale language) throws IOException {
    ReferencePage page = new ReferencePage("incident-commands", language);
    Map<String, String> slack = slackForms(language);
    List<List<String>> rows = new ArrayList<>();
    for (CommandHelp command : CommandHelp.root(language).subcommand("incident").subcommands()) {
      String link = "(" + page.either("cli.md", "cli.ja.md") + command.anchor() + ")";
      String inSlack =
          Objects.requireNonNullElse(
              slack.remove(command.spec().name()), page.either("not in Slack", "Slack にはありません"));
      rows.add(List.of(inSlack, "[`" + command.synopsis() + "`]" + link, prose(command.summary())));
      if (command.spec().optionsMap().containsKey("--customer")) {
        rows.add(
            List.of(
                Objects.requireNonNull(slack.remove("customer-update")),
                "[`" + command.synopsis() + " --customer`]" + link,
                command.spec().findOption("--customer").description()[0]));
      }
    }
    page.table(
        page.either(
            "after `/runbook incident`|after `tasuki incident`|what it does",
            "`/runbook incident` に続けて|`tasuki incident` に続けて|説明"),
        rows);

    assertThat(slack).as("commands that only Slack has").isEmpty();
    page.assertCurrent(getClass());
  }

  private static Map<String, String> slackForms(Locale language) {
    Map<String, String> forms = new TreeMap<>();
    new MarkdownPage("help", Text.of("dialog.incident.help").in(language))
        .codeSpans().stream()
            .filter(form -> !form.startsWith("/"))
            .forEach(form -> forms.put(form.split(" ", 2)[0], code(form)));
    return forms;
  }
}
