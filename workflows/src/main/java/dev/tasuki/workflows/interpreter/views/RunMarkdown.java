package dev.tasuki.workflows.interpreter.views;

import static dev.tasuki.workflows.interpreter.views.MarkdownLine.code;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.escape;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.item;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.mark;

import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FindingRows;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.runs.view.parts.StoredEvidence;
import dev.tasuki.runs.view.run.ChangeLine;
import dev.tasuki.runs.view.run.RunCard;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.Messages;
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
 * A run as Markdown for the Temporal Web UI: what is wrong, what was changed, what it does now or
 * whom it waits for and how to answer, then the steps. A few KB at most; outside text is escaped,
 * and nothing is said twice: whoever reads it has just been woken.
 */
public final class RunMarkdown {
  private static final int STEPS = 90;
  private static final int CHARACTERS = 8_000;

  private static final int NOW = 200;
  private static final int LINES_OF_A_ROW = 3;

  private final Messages messages;
  private final Messages ofRuns;
  private final ZoneId zone;

  private RunMarkdown(Locale language, ZoneId zone) {
    this.zone = zone;
    this.ofRuns = Messages.of(RunView.class, language);
    this.messages = Messages.of(RunMarkdown.class, language);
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
    return new RunMarkdown(language, zone).text(excerpt);
  }

  private String text(RunExcerpt excerpt) {
    RunView view = excerpt.view();
    RunCard card = RunCard.of(view, messages.language(), this::local);
    StringBuilder text = new StringBuilder();
    text.append(
        messages.text(
            "head",
            card.status().words(),
            escape(card.title()),
            escape(card.target()),
            view.start().mode().word(),
            escape(String.join(" · ", card.startedBy()))));
    text.append("\n\n");
    if (!card.problems().isEmpty()) {
      text.append(messages.text("wrong", escape(card.wrong()))).append("\n\n");
    }
    List<FindingRows.Row> finding = FindingRows.of(view, messages.language());
    finding.forEach(row -> finding(row, text));
    changed(excerpt, card, text);
    boolean told = !finding.isEmpty() && FindingCard.tellsResult(view);
    if (!told
        && view.open().approvals().isEmpty()
        && view.open().forms().isEmpty()
        && view.open().held().isEmpty()) {
      text.append(messages.text("now", escape(now(view, card)))).append("\n\n");
    }
    text.append(new AskedMarkdown(view, messages, zone).text());
    text.append(messages.text("steps")).append("\n\n");
    if (excerpt.before() > 0) {
      text.append("- ")
          .append(messages.text("steps.before", number(excerpt.before())))
          .append('\n');
    }
    StepHeading.of(view.steps().stream().limit(STEPS).toList(), messages.language())
        .forEach(heading -> step(view, heading, text));
    int more = excerpt.after() + Math.max(0, view.steps().size() - STEPS);
    if (more > 0) {
      text.append("- ").append(messages.text("steps.more", number(more))).append('\n');
    }
    beside(view, card, text);
    return ShortText.of(text.toString(), CHARACTERS);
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
            line ->
                text.append("- ")
                    .append(escape(Run.cut(line.in(messages.language()), NOW)))
                    .append('\n'));
    text.append('\n');
  }

  /** What a step that runs waits for may be an expression of many lines. */
  private static String now(RunView view, RunCard card) {
    return view.state() == RunState.RUNNING ? Run.cut(card.now(), NOW) : card.now();
  }

  private void changed(RunExcerpt excerpt, RunCard card, StringBuilder text) {
    text.append(messages.text("changed")).append(' ');
    if (card.changes().isEmpty() && !excerpt.earlierChanges()) {
      text.append(messages.text("changed.nothing")).append("\n\n");
      return;
    }
    text.append("\n\n");
    if (excerpt.earlierChanges()) {
      text.append("- ").append(messages.text("changed.earlier")).append('\n');
    }
    for (ChangeLine change : card.changes()) {
      text.append("- ").append(escape(change.what()));
      String stress = change.alarming() ? "**" : "";
      change.remarks().forEach(it -> text.append(" · ").append(stress + escape(it) + stress));
      text.append('\n');
    }
    text.append('\n');
  }

  private void step(RunView view, StepHeading heading, StringBuilder text) {
    StepView step = heading.step();
    text.append(item(heading.depth())).append(mark(step.state())).append(' ');
    text.append(escape(heading.text()));
    if (step.state() != StepState.DONE && step.state() != StepState.PENDING) {
      text.append(" · ").append(ofRuns.text("step." + step.state().word()));
    }
    if (step.attempts() > 1) {
      text.append(" · ").append(ofRuns.text("step.attempts", step.attempts()));
    }
    if (!step.detail().isBlank() && !said(view, step)) {
      text.append(" · ")
          .append(
              escape(
                  Run.cut(
                      StepTitles.of(view)
                          .in(step.detailText())
                          .in(messages.language(), this::local),
                      200)));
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
        .forEach(one -> lines.add(messages.text("next", code(one.command()))));
    card.notes().forEach(note -> lines.add(escape(note)));
    view.open().locks().forEach(lock -> lines.add(lock(lock)));
    for (StoredEvidence one : view.results().evidence()) {
      lines.add(messages.text("evidence", escape(one.title()), code(one.digest())));
    }
    if (!lines.isEmpty()) {
      text.append('\n')
          .append(messages.text("beside"))
          .append("\n\n- ")
          .append(String.join("\n- ", lines))
          .append('\n');
    }
  }

  private String lock(RunLock lock) {
    String key = code(lock.key());
    if (lock.held()) {
      return messages.text("lock.held", key)
          + lock.holder().map(h -> messages.text("lock.shared", code(h))).orElse("");
    }
    String waits = messages.text("lock.waits", key);
    return lock.place() == 0
        ? waits
        : waits
            + messages.text("lock.place", number(lock.place()))
            + lock.holder().map(h -> messages.text("lock.holder", code(h))).orElse("");
  }

  private static String number(int number) {
    return Integer.toString(number);
  }

  private String local(String times) {
    return LocalTimes.in(times, zone);
  }
}
