package dev.tasuki.workflows.run;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.run.RunStatus;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.views.RunExcerpt;
import dev.tasuki.workflows.interpreter.views.RunMarkdown;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;

/**
 * Writes what Temporal's Web UI shows of a run as its current details.
 *
 * @param language Japanese for {@code ja}, otherwise English
 * @param zone of the times shown
 */
public record CurrentDetails(Locale language, ZoneId zone, ConsoleLinks console) {
  /** In English and UTC, for an installation without a console. */
  public static final CurrentDetails PLAIN =
      new CurrentDetails(Locale.ENGLISH, ZoneOffset.UTC, ConsoleLinks.OFF);

  private static final String PARAGRAPH = "\n\n";

  /** The Markdown that leads to a run's page in the console; empty while the console is off. */
  public static Optional<String> link(ConsoleLinks console, String run, Locale language) {
    return console.run(run).map(url -> Text.of("temporal-ui.console", url).in(language));
  }

  String of(String runbook, RunExcerpt excerpt) {
    RunView view = excerpt.view();
    String link = link(console, view.id(), language).map(it -> " · " + it).orElse("");
    return heading(runbook)
        + RunStatus.of(view, language).words()
        + link
        + PARAGRAPH
        + RunMarkdown.of(excerpt, language, zone, console);
  }

  /** The first line of a run's details, which is not encrypted; empty for other workflows. */
  public static Optional<String> publicLine(String workflowType, String details) {
    return Optional.of(details.split(PARAGRAPH, 2)[0])
        .filter(first -> first.startsWith(heading(workflowType)));
  }

  private static String heading(String runbook) {
    return "`" + runbook + "` · ";
  }
}
