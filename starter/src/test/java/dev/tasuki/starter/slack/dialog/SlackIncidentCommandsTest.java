package dev.tasuki.starter.slack.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentCommandNames;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SlackIncidentCommandsTest {
  @Test
  void everyCommandOfUsersHasAWord() {
    assertThat(IncidentCommands.ALL)
        .extracting(IncidentCommands.Form::word)
        .containsAll(IncidentCommandNames.ofUsers());
  }

  /** The reference of incident commands is generated from this help. */
  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void theHelpShowsEveryCommandWithTheFieldsThatCanBeTyped(Locale language) {
    List<String> shown =
        new MarkdownPage("help", Text.of("dialog.incident.help").in(language)).codeSpans();

    assertThat(shown)
        .map(form -> form.replaceAll("(?<=[ \\[])[^ \\[\\]]+", "FIELD"))
        .containsAll(IncidentCommands.ALL.stream().map(SlackIncidentCommandsTest::typed).toList());
    assertThat(shown).map(form -> form.split(" ", 2)[0]).contains("list", "open", "show", "report");
  }

  /** The first text takes the rest of the line, so later fields are only in the window. */
  private static String typed(IncidentCommands.Form form) {
    StringBuilder line = new StringBuilder(form.name());
    for (IncidentCommands.Field field : form.fields()) {
      line.append(field.required() ? " FIELD" : " [FIELD]");
      if (field.kind() == IncidentCommands.Kind.TEXT) {
        break;
      }
    }
    return line.toString();
  }
}
