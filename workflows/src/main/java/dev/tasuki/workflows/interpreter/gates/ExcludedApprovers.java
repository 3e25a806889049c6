package dev.tasuki.workflows.interpreter.gates;

import dev.tasuki.runbook.outline.AnswerUse;
import dev.tasuki.runs.view.RunView.Excluded;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the users who may not decide a run's approval requests, because their own input may have
 * shaped the request.
 */
final class ExcludedApprovers {
  private ExcludedApprovers() {}

  /** Everybody, each once for each reason. */
  static List<Excluded> of(Run run) {
    return of(run, false);
  }

  /**
   * Why this person may not decide.
   *
   * @param anyForm whether an answer counts though nothing reads it
   */
  static Optional<Excluded> find(Run run, String person, boolean anyForm) {
    return of(run, anyForm).stream().filter(one -> one.person().equals(person)).findFirst();
  }

  private static List<Excluded> of(Run run, boolean anyForm) {
    List<Excluded> all = new ArrayList<>();
    run.memory.forms.forEach(
        (path, form) ->
            form.by
                .filter(_ -> anyForm || read(run, path))
                .ifPresent(who -> all.add(new Excluded(who, Excluded.FORM, path))));
    all.add(new Excluded(run.start.body().requester().name(), Excluded.REQUESTER, ""));
    run.memory.changers.forEach(who -> all.add(new Excluded(who, Excluded.INPUT, "")));
    return all;
  }

  private static boolean read(Run run, String form) {
    return AnswerUse.anywhere(run.tree.outline(), run.tree.node(form).step.name());
  }

  static Text inWords(Excluded excluded) {
    return switch (excluded.why()) {
      case Excluded.FORM -> Text.of("refused.form", excluded.person(), excluded.form());
      case Excluded.INPUT -> Text.of("refused.input", excluded.person());
      default -> Text.of("refused.requester", excluded.person());
    };
  }
}
