package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.runs.view.RefusalLines;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.slack.run.StepReference;
import dev.tasuki.starter.text.ParameterText;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A form of a run, or a task by hand with its checklist. */
record AnswerDialog(RunService service) {
  private static final String CHECKLIST = "checklist:";

  SlackReply ask(PersonRequest visit) {
    RunView view = view(visit);
    OpenForm form = form(visit, view);
    List<Block> blocks =
        new ArrayList<>(
            List.of(
                HeldDialog.about(
                    visit, view, SlackText.lines(form.promptText().english(), 2_600))));
    // The text of a checkbox is cut after 75 characters, so each item is the label of its own.
    for (int item = 1; item <= form.checklist().size(); item++) {
      blocks.add(
          Block.Input.of(
              CHECKLIST + item,
              item + ". " + form.checklist().get(item - 1),
              InputElement.among(
                  "checkboxes",
                  List.of(InputElement.Option.of(visit.text("dialog.answer.tick"), "done")),
                  List.of())));
    }
    ParameterText.of(form, visit.language())
        .forEach(field -> blocks.add(ParameterFields.of(visit, field, Optional.empty(), false)));
    return visit.form("dialog.answer", RunButtons.ANSWER, visit.request().value(), blocks);
  }

  SlackReply sent(PersonRequest visit) {
    RunView view = view(visit);
    OpenForm form = form(visit, view);
    List<Integer> ticked =
        IntStream.rangeClosed(1, form.checklist().size())
            .filter(item -> !visit.request().values(CHECKLIST + item).isEmpty())
            .boxed()
            .toList();
    try {
      return visit.said(
          service.answer(
              visit.person(),
              view.id(),
              new AnswerRequest(
                  form.path(),
                  form.revision(),
                  ParameterFields.read(visit, ParameterText.of(form, visit.language())),
                  ticked,
                  visit.request().clickId())));
    } catch (RunbookException e) {
      // Only the run knows the bounds of its fields; it names each field that is wrong in a line.
      Map<String, String> mistakes = new TreeMap<>();
      for (Text line : RefusalLines.of(e.text())) {
        String why = ErrorText.of(e.error(), line, visit.language());
        RefusalLines.field(line).ifPresent(name -> mistakes.put(ParameterFields.idOf(name), why));
      }
      if (mistakes.isEmpty()) {
        throw e;
      }
      return new SlackReply.Mistakes(mistakes);
    }
  }

  private RunView view(PersonRequest visit) {
    return service.page(visit.person(), visit.carried(StepReference.class).run()).view();
  }

  private static OpenForm form(PersonRequest visit, RunView view) {
    return visit
        .carried(StepReference.class)
        .form(view)
        .orElseThrow(() -> HeldDialog.outdated(visit, view));
  }
}
