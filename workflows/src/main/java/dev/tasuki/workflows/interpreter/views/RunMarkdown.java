package dev.tasuki.workflows.interpreter.views;

import static dev.tasuki.workflows.interpreter.views.MarkdownLine.code;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.escape;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.inWords;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.item;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.mark;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.moment;

import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FindingRows;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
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
  private static final int INPUT = 200;
  private static final int NOW = 200;
  private static final int LINES_OF_A_ROW = 3;

  private final Messages messages;
  private final ZoneId zone;

  private RunMarkdown(Locale language, ZoneId zone) {
    this.zone = zone;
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

  /** What the run or a handler says of itself. */
  private String said(Text text) {
    return escape(LocalTimes.in(text, messages.language(), zone));
  }

  private String text(RunExcerpt excerpt) {
    RunView view = excerpt.view();
    StringBuilder text = new StringBuilder();
    text.append(
        messages.text(
            "head",
            messages.text("run." + view.shownState()),
            escape(view.title()),
            escape(view.target().name()),
            view.mode().word(),
            escape(view.requester().name())));
    text.append("\n\n");
    if (!view.wrong().isBlank()) {
      text.append(messages.text("wrong", said(view.wrongText()))).append("\n\n");
    }
    List<FindingRows.Row> finding = FindingRows.of(view, messages.language());
    finding.forEach(row -> finding(row, text));
    changed(excerpt, text);
    boolean told = !finding.isEmpty() && FindingCard.tellsResult(view);
    if (!told && view.questions().isEmpty() && view.forms().isEmpty() && view.held().isEmpty()) {
      text.append(messages.text("now", escape(now(view)))).append("\n\n");
    }
    view.questions().forEach(question -> question(view, question, text));
    view.forms().forEach(form -> form(view, form, text));
    view.held().forEach(held -> held(view, held, text));
    text.append(messages.text("steps")).append("\n\n");
    if (excerpt.before() > 0) {
      text.append("- ")
          .append(messages.text("steps.before", number(excerpt.before())))
          .append('\n');
    }
    StepView.folded(view.steps().stream().limit(STEPS).toList()).stream()
        .filter(step -> !step.quiet())
        .forEach(step -> step(view, step, text));
    int more = excerpt.after() + Math.max(0, view.steps().size() - STEPS);
    if (more > 0) {
      text.append("- ").append(messages.text("steps.more", number(more))).append('\n');
    }
    beside(view, text);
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
  private String now(RunView view) {
    String now = NowText.of(view, messages.language(), zone);
    return view.state() == RunState.RUNNING ? Run.cut(now, NOW) : now;
  }

  private void changed(RunExcerpt excerpt, StringBuilder text) {
    RunView view = excerpt.view();
    text.append(messages.text("changed")).append(' ');
    if (view.changes().isEmpty() && !excerpt.earlierChanges()) {
      text.append(messages.text("changed.nothing")).append("\n\n");
      return;
    }
    text.append("\n\n");
    if (excerpt.earlierChanges()) {
      text.append("- ").append(messages.text("changed.earlier")).append('\n');
    }
    for (RunView.Change change : view.changes()) {
      text.append("- ").append(escape(change.what())).append(" · ");
      text.append(change.certain() ? "" : messages.text("change.uncertain") + " · ");
      text.append(messages.text("undo." + inWords(change.undo(), view.state().ended())));
      if (!change.approvedBy().isEmpty()) {
        text.append(" · ").append(messages.text("change.approved", escape(change.approvedBy())));
      }
      text.append('\n');
    }
    text.append('\n');
  }

  private void question(RunView view, RunView.Question question, StringBuilder text) {
    text.append(
        messages.text(
            "question", escape(question.ask()), question.risk(), number(question.revision())));
    text.append("\n\n");
    text.append(
        messages.text(
            "question.waits",
            said(ValueText.approvers(question.missing())),
            moment(question.expires(), zone)));
    if (!question.approved().isEmpty()) {
      text.append(messages.text("question.approved", escape(question.approved())));
    }
    String answered = ' ' + view.id() + ' ' + question.gate();
    text.append(messages.text("answer")).append("\n\n- ").append(code("tasuki approve" + answered));
    text.append("\n- ").append(code("tasuki deny" + answered + " --reason …")).append("\n\n");
    plan(question, text);
  }

  /** What an approval lets the run do. */
  private void plan(RunView.Question question, StringBuilder text) {
    text.append(messages.text("plan")).append("\n\n");
    question
        .differenceTexts()
        .forEach(
            d -> text.append("- ").append(messages.text("plan.changed", said(d))).append('\n'));
    for (RunView.PlannedStep step : question.steps()) {
      text.append("- ").append(code(step.path())).append(' ').append(escape(step.action()));
      text.append(' ').append(MarkdownLine.values(step.input(), INPUT)).append(" · ");
      text.append(messages.text("plan.undo", said(step.undoText()))).append('\n');
      step.effectTexts()
          .forEach(e -> text.append(item(1)).append("→ ").append(said(e)).append('\n'));
    }
    for (RunView.Aside aside : question.asides()) {
      text.append("- ").append(aside.role()).append(' ').append(code(aside.path())).append(' ');
      text.append(escape(aside.action()))
          .append(' ')
          .append(MarkdownLine.values(aside.input(), INPUT));
      text.append('\n');
    }
    text.append('\n');
  }

  private void form(RunView view, RunView.Form form, StringBuilder text) {
    text.append(messages.text("form", said(form.promptText()))).append("\n\n");
    for (RunView.Field field : form.fields()) {
      text.append("- ").append(code(field.name())).append(' ').append(escape(field.type()));
      text.append(field.required() ? "" : messages.text("form.free"));
      if (!field.choices().isEmpty()) {
        text.append(
            messages.text("form.choices", escape(Run.cut(Json.write(field.choices()), 300))));
      }
      text.append('\n');
    }
    form.checklist().forEach(item -> text.append("- ☐ ").append(escape(item)).append('\n'));
    text.append('\n').append(messages.text("form.waits", escape(form.who())));
    form.expires().ifPresent(at -> text.append(messages.text("form.until", moment(at, zone))));
    String checked = form.checklist().isEmpty() ? "" : " --checked";
    text.append(messages.text("answer")).append("\n\n- ");
    text.append(
        code("tasuki answer " + view.id() + ' ' + form.path() + " FIELD=VALUE …" + checked));
    text.append("\n\n");
  }

  private void held(RunView view, RunView.Held held, StringBuilder text) {
    text.append(messages.text("held", code(held.path()), held.code()));
    if (!view.wrong().contains(held.why())) {
      text.append(": ").append(said(held.whyText()));
    }
    if (held.unknown()) {
      text.append(messages.text("held.unknown"));
    }
    text.append(messages.text("held.ways")).append("\n\n");
    for (String way : held.ways()) {
      text.append("- ");
      text.append(code("tasuki " + way + ' ' + view.id() + ' ' + held.path() + needs(held, way)));
      text.append('\n');
    }
    text.append('\n');
  }

  private static String needs(RunView.Held held, String way) {
    return switch (way) {
      case "retry" -> held.changeable().isEmpty() ? "" : " [--input NAME=VALUE …]";
      case "done" ->
          (held.proof() ? " --proof REF" : "")
              + String.join("", held.needed().stream().map(f -> " " + f + "=VALUE").toList())
              + " --reason …";
      default -> " --reason …";
    };
  }

  private void step(RunView view, StepView step, StringBuilder text) {
    text.append(item(step.depth())).append(mark(step.state())).append(' ');
    text.append(escape(step.title()));
    if (step.state() != StepState.DONE && step.state() != StepState.PENDING) {
      text.append(" · ").append(messages.text("step." + step.state().word()));
    }
    if (step.attempts() > 1) {
      text.append(" · ").append(messages.text("step.attempts", number(step.attempts())));
    }
    if (!step.detail().isBlank() && !said(view, step)) {
      text.append(" · ")
          .append(
              escape(Run.cut(LocalTimes.in(step.detailText(), messages.language(), zone), 200)));
    }
    text.append('\n');
  }

  /** Whether what is to say of it stands above. */
  private static boolean said(RunView view, StepView step) {
    return view.held().stream().anyMatch(held -> held.path().equals(step.path()))
        || view.questions().stream().anyMatch(asked -> asked.gate().equals(step.path()))
        || view.forms().stream().anyMatch(form -> form.path().equals(step.path()));
  }

  private void beside(RunView view, StringBuilder text) {
    List<String> lines = new ArrayList<>();
    view.proposals().forEach(one -> lines.add(messages.text("next", code(one.command()))));
    view.noteTexts().forEach(note -> lines.add(said(note)));
    view.locks().forEach(lock -> lines.add(lock(lock)));
    for (RunView.Evidence one : view.evidence()) {
      lines.add(
          messages.text("evidence", escape(one.title()), code(one.path()), code(one.digest())));
    }
    if (!lines.isEmpty()) {
      text.append('\n')
          .append(messages.text("beside"))
          .append("\n\n- ")
          .append(String.join("\n- ", lines))
          .append('\n');
    }
  }

  private String lock(RunView.Lock lock) {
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
}
