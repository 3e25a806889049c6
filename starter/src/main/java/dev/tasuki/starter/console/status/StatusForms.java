package dev.tasuki.starter.console.status;

import dev.tasuki.protocol.api.FreezeView;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.console.form.Input;
import java.util.List;

/**
 * The forms of the status page. They only offer: the services judge each order.
 *
 * @param executes whether the reader may execute anything, which most of these orders need
 */
public record StatusForms(Visit visit, boolean executes, List<String> targets) {
  public List<ActionForm> killSwitch() {
    return offered(
        form(UserCommand.PAUSE, "web.status.kill")
            .danger()
            .saying(text("web.status.kill.about"))
            .carrying("scope", SwitchScope.EVERYTHING.word()));
  }

  public List<ActionForm> pauseTarget() {
    return offered(
        form(
                UserCommand.PAUSE,
                "web.status.pause-target",
                Input.select("name", text("web.target"), targets, name -> name))
            .carrying("scope", SwitchScope.TARGET.word()));
  }

  public List<ActionForm> resume(Pause pause) {
    return offered(
        form(UserCommand.RESUME, "web.resume")
            .carrying("scope", pause.scope().word())
            .carrying("name", pause.name())
            .carrying("since", pause.since().toString()));
  }

  public List<ActionForm> declareFreeze() {
    return offered(
        form(
            UserCommand.DECLARE_FREEZE,
            "web.status.freeze",
            Input.line("name", text("web.status.freeze.name"))
                .withHint(text("web.status.freeze.name.hint")),
            Input.select("target", text("web.target"), targets, name -> name)
                .optional()
                .withHint(text("web.status.freeze.target.hint")),
            until()));
  }

  /** One of tasuki.yml is lifted there. */
  public List<ActionForm> lift(FreezeView freeze) {
    return freeze.by().isEmpty()
        ? List.of()
        : List.of(
            form(UserCommand.LIFT_FREEZE, "web.status.lift")
                .carrying("name", freeze.name())
                .carrying("seen", freeze.when()));
  }

  public List<ActionForm> close(Breaker breaker) {
    return offered(
        form(UserCommand.CLOSE_BREAKER, "web.status.close")
            .carrying("runbook", breaker.runbook())
            .carrying("target", breaker.target()));
  }

  public List<ActionForm> take(LockSummary lock) {
    return lock.queue().isEmpty()
        ? List.of()
        : offered(
            form(UserCommand.TAKE_LOCK, "web.status.take")
                .danger()
                .saying(text("web.status.take.about"))
                .carrying("name", lock.key()));
  }

  /** Whoever is on call may have no other rights, so the schedule alone says who may take over. */
  public List<ActionForm> shifts(OnCallView schedule) {
    ActionForm take =
        form(UserCommand.TAKE_SHIFT, "web.status.shift.take", until())
            .saying(text("web.status.shift.take.about"))
            .carrying("name", schedule.schedule());
    ActionForm giveBack =
        form(UserCommand.GIVE_BACK_SHIFT, "web.status.shift.give-back")
            .saying(text("web.status.shift.give-back.about"))
            .carrying("name", schedule.schedule());
    return schedule.takeovers().isEmpty() ? List.of(take) : List.of(take, giveBack);
  }

  public List<ActionForm> turn(ScheduleSummary schedule) {
    return switch (schedule.state()) {
      case ACTIVE ->
          offered(
              form(UserCommand.PAUSE_SCHEDULE, "web.pause")
                  .saying(text("web.status.schedule.pause.about"))
                  .carrying("name", schedule.id()));
      case PAUSED ->
          offered(
              form(UserCommand.RESUME_SCHEDULE, "web.resume")
                  .carrying("name", schedule.id())
                  .carrying("seen", schedule.noteText().english()));
      case PENDING, REFUSED -> List.of();
    };
  }

  private List<ActionForm> offered(ActionForm form) {
    return executes ? List.of(form) : List.of();
  }

  private ActionForm form(UserCommand command, String label, Input... inputs) {
    return ActionForm.of(command, text(label))
        .asking(inputs)
        .asking(Input.area("reason", text("web.reason")).requiredIf(command.needsReason()));
  }

  private Input until() {
    return Input.of("datetime-local", "until", text("web.status.freeze.until"))
        .optional()
        .withHint(visit.words().zoneName());
  }

  private String text(String key) {
    return visit.words().text(key);
  }
}
