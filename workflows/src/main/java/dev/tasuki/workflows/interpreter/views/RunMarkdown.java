package dev.tasuki.workflows.interpreter.views;

import static dev.tasuki.workflows.interpreter.views.MarkdownLine.code;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.escape;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.item;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.mark;

import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FindingRows;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.ShownSteps;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.loop.LoopCard;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.runs.view.parts.StoredEvidence;
import dev.tasuki.runs.view.run.ChangeLine;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Run;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Renders a run as Markdown for the Temporal Web UI: the problem, the changes, the current work or
 * open requests, and then the steps. Untrusted text is escaped. The page is a few KB at most and
 * repeats nothing, because its reader may have just been paged.
 */
public final class RunMarkdown {
  private static final int STEPS = 90;
  private static final int CHARACTERS = 8_000;

  private static final int NOW = 200;
  private static final int LINES_OF_A_ROW = 3;

  private final Locale language;
  private final ZoneId zone;
  private final ConsoleLinks console;

  private RunMarkdown(Locale language, ZoneId zone, ConsoleLinks console) {
    this.console = console;
    this.zone = zone;
    this.language = language;
  }

  /** All of a run, as far as it fits, in English and with times in UTC. */
  public static String of(RunView view) {
    return of(new RunExcerpt(view, 0, 0, false), Locale.ENGLISH, ZoneOffset.UTC);
  }

  /**
   * A run as its page shows it.
   *
   * @param language Japanese for {@code ja}, otherwise English
   * @param zone of the times shown
   */
  public static String of(RunExcerpt excerpt, Locale language, ZoneId zone) {
    return of(excerpt, language, zone, ConsoleLinks.OFF);
  }

  /** The same, with links to the console. */
  public static String of(RunExcerpt excerpt, Locale language, ZoneId zone, ConsoleLinks console) {
    return new RunMarkdown(language, zone, console).text(excerpt);
  }

  private String text(RunExcerpt excerpt) {
    RunView view = excerpt.view();
    RunCard card = RunCard.of(view, language, this::local);
    StringBuilder text = new StringBuilder();
    text.append(
        Text.of(
                "temporal-ui.run.head",
                card.status().words(),
                escape(card.title()),
                escape(card.target()),
                view.start().mode().word(),
                escape(String.join(" · ", card.startedBy())))
            .in(language));
    text.append("\n\n");
    if (!card.problems().isEmpty()) {
      text.append(Text.of("temporal-ui.run.wrong", escape(card.wrong())).in(language))
          .append("\n\n");
    }
    List<FindingRows.Row> finding = FindingRows.of(view, language);
    finding.forEach(row -> finding(row, text));
    LoopCard.of(view, language, this::local).forEach(loop -> loop(loop, text));
    changed(excerpt, card, text);
    boolean told = !finding.isEmpty() && FindingCard.tellsResult(view);
    if (!told
        && view.open().approvals().isEmpty()
        && view.open().forms().isEmpty()
        && view.open().held().isEmpty()) {
      text.append(Text.of("temporal-ui.run.now", escape(now(view, card))).in(language))
          .append("\n\n");
    }
    output(view, text);
    // A rollback cannot be previewed from a part of the changes.
    text.append(
        new AskedMarkdown(
                excerpt.earlierChanges() ? view.withChanges(List.of()) : view, language, zone)
            .text());
    text.append(Text.of("temporal-ui.run.steps").in(language)).append("\n\n");
    if (excerpt.before() > 0) {
      text.append("- ")
          .append(Text.of("temporal-ui.run.steps.before", number(excerpt.before())).in(language))
          .append('\n');
    }
    List<StepHeading> shown = ShownSteps.of(view, language, this::local);
    shown.stream().limit(STEPS).forEach(heading -> step(view, heading, text));
    int more = excerpt.after() + Math.max(0, shown.size() - STEPS);
    if (more > 0) {
      text.append("- ")
          .append(Text.of("temporal-ui.run.steps.more", number(more)).in(language))
          .append('\n');
    }
    beside(view, card, text);
    return ShortText.of(text.toString(), CHARACTERS);
  }

  /** Says where the output of scripts is, once one has begun. */
  private void output(RunView view, StringBuilder text) {
    if (view.steps().stream()
        .noneMatch(it -> ScriptRules.applyTo(it.action()) && it.attempts() > 0)) {
      return;
    }
    String command = code("tasuki logs " + view.id());
    String where =
        console
            .run(view.id())
            .map(page ->
                Text.of("temporal-ui.run.output.link", page + "/output", command).in(language))
            .orElse(command);
    text.append(Text.of("temporal-ui.run.output", where).in(language)).append("\n\n");
  }

  private void finding(FindingRows.Row row, StringBuilder text) {
    text.append("**").append(row.label()).append(":**");
    if (row.lines().size() == 1) {
      text.append(' ').append(escape(row.lines().getFirst())).append("\n\n");
      return;
    }
    text.append("\n\n");
    ShortList.ofTexts(row.lines().stream().map(Text::literal).toList(), LINES_OF_A_ROW)
        .forEach(
            line -> text.append("- ").append(escape(Run.cut(line.in(language), NOW))).append('\n'));
    text.append('\n');
  }

  private static void loop(LoopCard loop, StringBuilder text) {
    text.append("**")
        .append(escape(loop.title()))
        .append(":** ")
        .append(escape(loop.counts()))
        .append("\n\n");
    loop.rows().forEach(row -> text.append("- ").append(escape(row.plain())).append('\n'));
    text.append('\n');
  }

  /** Truncates the status of a running step, which may contain a long expression. */
  private static String now(RunView view, RunCard card) {
    return view.state() == RunState.RUNNING ? Run.cut(card.now(), NOW) : card.now();
  }

  private void changed(RunExcerpt excerpt, RunCard card, StringBuilder text) {
    text.append(Text.of("temporal-ui.run.changed").in(language)).append(' ');
    int folded = excerpt.view().changeCount() - excerpt.view().changes().size();
    if (excerpt.view().unchanged() && !excerpt.earlierChanges()) {
      text.append(Text.of("temporal-ui.run.changed.nothing").in(language)).append("\n\n");
      return;
    }
    text.append("\n\n");
    if (excerpt.earlierChanges()) {
      text.append("- ")
          .append(Text.of("temporal-ui.run.changed.earlier").in(language))
          .append('\n');
    }
    for (ChangeLine change : card.changes()) {
      text.append("- ").append(escape(change.what()));
      String stress = change.alarming() ? "**" : "";
      change.remarks().forEach(it -> text.append(" · ").append(stress + escape(it) + stress));
      text.append('\n');
    }
    if (folded > 0) {
      text.append("- ")
          .append(Text.of("view.items.more-changes", folded).in(language))
          .append('\n');
    }
    text.append('\n');
  }

  private void step(RunView view, StepHeading heading, StringBuilder text) {
    StepView step = heading.step();
    text.append(item(heading.depth())).append(mark(step.state())).append(' ');
    text.append(escape(heading.text()));
    if (step.state() != StepState.DONE && step.state() != StepState.PENDING) {
      text.append(" · ").append(Text.of("view.step." + step.state().word()).in(language));
    }
    if (step.attempts() > 1) {
      text.append(" · ").append(Text.of("view.step.attempts", step.attempts()).in(language));
    }
    if (!step.detail().isBlank() && !said(view, step)) {
      text.append(" · ")
          .append(
              escape(
                  Run.cut(
                      StepTitles.of(view).in(step.detailText()).in(language, this::local), 200)));
    }
    text.append('\n');
  }

  /** Whether the step is already shown above, as a held step, an approval request or a form. */
  private static boolean said(RunView view, StepView step) {
    return view.open().held().stream().anyMatch(held -> held.path().equals(step.path()))
        || view.open().approvals().stream().anyMatch(asked -> asked.gate().equals(step.path()))
        || view.open().forms().stream().anyMatch(form -> form.path().equals(step.path()));
  }

  private void beside(RunView view, RunCard card, StringBuilder text) {
    List<String> lines = new ArrayList<>();
    view.results()
        .proposals()
        .forEach(
            one -> lines.add(Text.of("temporal-ui.run.next", code(one.command())).in(language)));
    card.notes().forEach(note -> lines.add(escape(note)));
    view.open().locks().forEach(lock -> lines.add(lock(lock)));
    for (StoredEvidence one : view.results().evidence()) {
      lines.add(
          Text.of("temporal-ui.run.evidence", escape(one.title()), code(one.digest()))
              .in(language));
    }
    if (!lines.isEmpty()) {
      text.append('\n')
          .append(Text.of("temporal-ui.run.beside").in(language))
          .append("\n\n- ")
          .append(String.join("\n- ", lines))
          .append('\n');
    }
  }

  private String lock(RunLock lock) {
    String key = code(RunLock.shown(lock.key()));
    if (lock.held()) {
      return Text.of("temporal-ui.run.lock.held", key).in(language)
          + lock.holder()
              .map(h -> Text.of("temporal-ui.run.lock.shared", code(h)).in(language))
              .orElse("");
    }
    String waits = Text.of("temporal-ui.run.lock.waits", key).in(language);
    return lock.place() == 0
        ? waits
        : waits
            + Text.of("temporal-ui.run.lock.place", number(lock.place())).in(language)
            + lock.holder()
                .map(h -> Text.of("temporal-ui.run.lock.holder", code(h)).in(language))
                .orElse("");
  }

  private static String number(int number) {
    return Integer.toString(number);
  }

  private String local(String times) {
    return LocalTimes.in(times, zone);
  }
}
