package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.runbook.outline.AnswerUse;
import dev.tasuki.runs.view.parts.ExcludedApprover;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the users who may not decide an approval request, since their input may have shaped it. */
final class ExcludedApprovers {
  private ExcludedApprovers() {}

  /** Lists each excluded user once per reason. */
  static List<ExcludedApprover> of(Run run) {
    return of(run, false);
  }

  /**
   * Returns why this user may not decide, if they are excluded.
   *
   * @param anyForm whether answering a form excludes the user even if no step reads the answer
   */
  static Optional<ExcludedApprover> find(Run run, String person, boolean anyForm) {
    return of(run, anyForm).stream().filter(one -> one.person().equals(person)).findFirst();
  }

  private static List<ExcludedApprover> of(Run run, boolean anyForm) {
    if (run.start.body().requester().confirmsAlone()) {
      return List.of();
    }
    List<ExcludedApprover> all = new ArrayList<>();
    run.memory.forms.forEach((path, form) ->
        form.by
            .filter(_ -> anyForm || read(run, path))
            .ifPresent(who -> all.add(new ExcludedApprover(who, ExcludedApprover.Why.FORM, path))));
    all.add(
        new ExcludedApprover(
            run.start.body().requester().name(), ExcludedApprover.Why.REQUESTER, ""));
    run.memory
        .responders
        .changers()
        .forEach(who -> all.add(new ExcludedApprover(who, ExcludedApprover.Why.INPUT, "")));
    return List.copyOf(all);
  }

  private static boolean read(Run run, String form) {
    return AnswerUse.anywhere(run.tree.outline(), run.tree.node(form).step.name());
  }

  static Text inWords(ExcludedApprover excluded) {
    return switch (excluded.why()) {
      case FORM -> Text.of("refused.form", excluded.person(), excluded.form());
      case INPUT -> Text.of("refused.input", excluded.person());
      case REQUESTER -> Text.of("refused.requester", excluded.person());
    };
  }
}
