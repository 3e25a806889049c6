package dev.tasuki.starter.console.run;

import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.Stopped;
import dev.tasuki.runs.view.asked.HeldCard;
import dev.tasuki.runs.view.asked.PreviewCards;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.runs.view.run.RollbackPreview;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.console.form.Input;
import dev.tasuki.starter.console.form.ParameterInputs;
import dev.tasuki.starter.text.ParameterText;
import dev.tasuki.values.type.DurationText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The forms of a run's page. They only offer: starter and run judge each order again. */
record RunForms(Visit visit, RunView run, Allowances allowances, Optional<BreakGlass> breakGlass) {
  static final String TICK = "tick.";
  static final String FIELD = "field.";

  /** The order of the buttons. */
  private static final List<WayOn> WAYS =
      Stream.concat(
              Stream.of(WayOn.RETRY_FAILED, WayOn.RETRY, WayOn.SKIP, WayOn.SKIP_ITEM),
              Stream.of(WayOn.values()))
          .distinct()
          .toList();

  /**
   * Each carries the revision and the digest of what is shown.
   *
   * @param yours whether the reader is one of its approvers
   */
  List<ActionForm> of(OpenApproval request, boolean yours) {
    List<ActionForm> forms = new ArrayList<>();
    if (yours) {
      boolean destroys = PreviewCards.destroy(request);
      ActionForm button =
          destroys
              ? ActionForm.of(UserCommand.APPROVE, text("asked.losses.approve")).danger()
              : ActionForm.of(UserCommand.APPROVE, text("web.approve")).primary();
      ActionForm approve =
          button.saying(
              request.ask()
                  + " "
                  + text("web.approve.about", run.target().name(), run.target().environment()));
      forms.add(
          request.confirm().isEmpty()
              ? approve
              : approve.asking(Input.line("confirm", text("web.approve.type", request.confirm()))));
      ActionForm deny =
          ActionForm.of(UserCommand.DENY, text("web.deny")).asking(reason(UserCommand.DENY));
      forms.add(destroys ? deny : deny.danger());
    }
    if (request.confirm().isEmpty()
        && breakGlass.filter(it -> visit.person().groups().contains(it.group())).isPresent()) {
      forms.add(
          ActionForm.of(UserCommand.BREAK_GLASS, text("web.glass"))
              .saying(text("web.glass.about"))
              .asking(reason(UserCommand.BREAK_GLASS)));
    }
    return forms.stream()
        .filter(_ -> may(Verb.DECIDE))
        .map(form ->
            about(form, request.gate(), request.revision()).carrying("digest", request.digest()))
        .toList();
  }

  List<ActionForm> of(HeldStep held) {
    return WAYS.stream()
        .filter(way -> held.ways().contains(way))
        .filter(way -> way.isForApprovers() ? may(Verb.COMMAND) : mayCommand())
        .map(way -> about(way(held, way), held.path(), held.revision()))
        .toList();
  }

  List<ActionForm> of(OpenForm form) {
    if (!may(Verb.COMMAND)
        || !(Quorum.inAny(visit.person(), form.who())
            || form.who().contains(IncidentView.COMMANDER))) {
      return List.of();
    }
    List<Input> checklist =
        IntStream.range(0, form.checklist().size())
            .mapToObj(at -> Input.of("checkbox", TICK + (at + 1), form.checklist().get(at)))
            .toList();
    return List.of(
        about(ActionForm.of(UserCommand.ANSWER, text("web.answer")), form.path(), form.revision())
            .primary()
            .asking(checklist)
            .asking(
                ParameterInputs.of(
                    ParameterText.of(form, visit.words().language()), Map.of(), visit.words())));
  }

  List<ActionForm> of(ReviewView review) {
    boolean yours =
        review.review().isEmpty()
            && review.gates().stream()
                .noneMatch(gate -> gate.person().equals(visit.person().name()))
            && review.gates().stream()
                .anyMatch(gate -> visit.person().groups().contains(gate.review()));
    return yours
        ? List.of(
            ActionForm.of(UserCommand.REVIEW, text("web.review.do"))
                .primary()
                .asking(Input.area("reason", text("web.review.note"))))
        : List.of();
  }

  List<ActionForm> controls() {
    List<ActionForm> forms = new ArrayList<>();
    if (may(Verb.EXECUTE) || may(Verb.ofMode(run.start().mode().word()))) {
      forms.add(
          run.state() == RunState.PAUSED
              ? ActionForm.of(UserCommand.RESUME, text("web.resume"))
                  .saying(text("web.resume.about"))
                  .carrying("since", Stopped.since(run).map(Instant::toString).orElse(""))
                  .asking(reason(UserCommand.RESUME))
              : ActionForm.of(UserCommand.PAUSE, text("web.pause"))
                  .saying(text("web.pause.about"))
                  .asking(reason(UserCommand.PAUSE)));
    }
    if (mayCommand()) {
      run.open().timed().ifPresent(timed -> forms.addAll(0, of(timed)));
      run.waitingItem(visit.query().get("item")).map(this::skip).ifPresent(forms::addFirst);
      forms.add(
          about(
              abort(
                      ActionForm.of(UserCommand.ABORT, text("web.stop"))
                          .saying(
                              String.join(
                                  " ", RollbackPreview.inWords(run, visit.words().language()))))
                  .asking(reason(UserCommand.ABORT)),
              "",
              0));
    }
    return forms;
  }

  private List<ActionForm> of(TimedChange timed) {
    Input by =
        Input.line(FIELD + TimedChange.BY, text("asked.extend.by"))
            .holding(DurationText.write(timed.usualExtension()));
    return timed.ways().stream()
        .map(way ->
            ActionForm.of(UserCommand.of(way), text("asked.button.way." + way.word()))
                .saying(visit.words().said(timed.meaning(way)))
                .asking(way == WayOn.EXTEND ? List.of(by) : List.of())
                .asking(reason(UserCommand.of(way))))
        .map(form -> about(form, timed.path(), timed.revision()))
        .toList();
  }

  private ActionForm skip(StepView item) {
    return about(
        ActionForm.of(UserCommand.SKIP_ITEM, text("asked.button.way.skip-item"))
            .saying(text("asked.way.skip-item"))
            .asking(reason(UserCommand.SKIP_ITEM)),
        item.path(),
        0);
  }

  private ActionForm way(HeldStep held, WayOn way) {
    HeldCard.Way words = HeldCard.Way.of(run, held, way.word(), visit.words().language());
    ActionForm form =
        ActionForm.of(UserCommand.of(way), words.label()).saying(words.meaningWithPreview());
    ActionForm filled =
        switch (way) {
          case RETRY ->
              form.asking(held.changeable().stream().map(name -> changeable(held, name)).toList());
          case DONE ->
              form.asking(
                      held.needed().stream().map(name -> Input.line(FIELD + name, name)).toList())
                  .asking(
                      held.proof() ? List.of(Input.line("proof", text("web.proof"))) : List.of());
          case ABORT -> abort(form);
          case SKIP, UNDO, PASS, ACCEPT, CLOSE, SKIP_ITEM, RETRY_FAILED, EXTEND, END_NOW -> form;
        };
    return filled.asking(reason(UserCommand.of(way)));
  }

  private Input changeable(HeldStep held, String name) {
    String now = visit.words().value(held.input().getOrDefault(name, "–"));
    return Input.line(FIELD + name, name).optional().withHint(text("web.held.input", now));
  }

  /**
   * The form asks about rollback even if nothing has changed yet, because the run may make a change
   * in the meantime.
   */
  private ActionForm abort(ActionForm form) {
    return form.danger()
        .asking(
            Input.radio(
                "changes",
                text("web.stop.changes"),
                RollbackPreview.choicesOfAnAbort(run),
                word -> text("web.stop." + word)));
  }

  private ActionForm about(ActionForm form, String step, int revision) {
    return form.carrying("run", run.start().firstRunId())
        .carrying("step", step)
        .carrying("revision", revision);
  }

  private Input reason(UserCommand command) {
    return Input.area("reason", text("web.reason")).requiredIf(command.needsReason());
  }

  private boolean mayCommand() {
    return allowances.mayCommand(
        visit.person(),
        run.runbook(),
        run.target().name(),
        run.target().environment(),
        run.start().mode().word());
  }

  private boolean may(Verb verb) {
    return allowances.may(visit.person(), verb, run.runbook(), run.target());
  }

  private String text(String key, Object... arguments) {
    return visit.words().text(key, arguments);
  }

  /** Runs an ended run again on its failed items. */
  List<ActionForm> rerun() {
    return run.offersRerun() && may(Verb.ofMode(run.start().mode().word()))
        ? List.of(
            ActionForm.of(UserCommand.RERUN_FAILED, text("view.items.rerun"))
                .saying(text("view.items.rerun.about")))
        : List.of();
  }
}
