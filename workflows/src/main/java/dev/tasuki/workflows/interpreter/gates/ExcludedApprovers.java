package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.runbook.outline.AnswerUse;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.parts.ExcludedApprover;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.StepTree;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the users who may not decide an approval request, since their input may have shaped it. */
record ExcludedApprovers(RunMemory memory, StartRecord start, StepTree tree) {

  /** Lists each excluded user once per reason. */
  List<ExcludedApprover> all() {
    return of(false);
  }

  /**
   * Returns why this user may not decide, if they are excluded.
   *
   * @param anyForm whether answering a form excludes the user even if no step reads the answer
   */
  Optional<ExcludedApprover> find(String person, boolean anyForm) {
    return of(anyForm).stream().filter(one -> one.person().equals(person)).findFirst();
  }

  private List<ExcludedApprover> of(boolean anyForm) {
    if (start.requester().confirmsAlone()) {
      return List.of();
    }
    List<ExcludedApprover> all = new ArrayList<>();
    memory
        .forms()
        .forEach((path, form) ->
            form.by
                .filter(_ -> anyForm || read(path))
                .ifPresent(
                    who -> all.add(new ExcludedApprover(who, ExcludedApprover.Why.FORM, path))));
    all.add(new ExcludedApprover(start.requester().name(), ExcludedApprover.Why.REQUESTER, ""));
    memory
        .responders
        .changers()
        .forEach(who -> all.add(new ExcludedApprover(who, ExcludedApprover.Why.INPUT, "")));
    return List.copyOf(all);
  }

  private boolean read(String form) {
    return AnswerUse.anywhere(tree.outline(), tree.node(form).step.name());
  }

  static Text inWords(ExcludedApprover excluded) {
    return switch (excluded.why()) {
      case FORM -> Text.of("refused.form", excluded.person(), excluded.form());
      case INPUT -> Text.of("refused.input", excluded.person());
      case REQUESTER -> Text.of("refused.requester", excluded.person());
    };
  }
}
