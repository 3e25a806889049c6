package dev.tasuki.starter.console.status;

import dev.tasuki.protocol.api.FreezeView;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.runs.breaker.Breaker;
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
        form(UserCommand.PAUSE, "status.kill")
            .danger()
            .saying(text("status.kill.about"))
            .carrying("scope", SwitchScope.EVERYTHING.word()));
  }

  public List<ActionForm> pauseTarget() {
    return offered(
        form(
                UserCommand.PAUSE,
                "status.pause-target",
                Input.select("name", text("target"), targets, name -> name))
            .carrying("scope", SwitchScope.TARGET.word()));
  }

  public List<ActionForm> resume(SwitchScope scope, String name) {
    return offered(
        form(UserCommand.RESUME, "resume").carrying("scope", scope.word()).carrying("name", name));
  }

  public List<ActionForm> declareFreeze() {
    return offered(
        form(
            UserCommand.DECLARE_FREEZE,
            "status.freeze",
            Input.line("name", text("status.freeze.name"))
                .withHint(text("status.freeze.name.hint")),
            Input.select("target", text("target"), targets, name -> name)
                .optional()
                .withHint(text("status.freeze.target.hint")),
            until()));
  }

  /** One of tasuki.yml is lifted there. */
  public List<ActionForm> lift(FreezeView freeze) {
    return freeze.by().isEmpty()
        ? List.of()
        : List.of(form(UserCommand.LIFT_FREEZE, "status.lift").carrying("name", freeze.name()));
  }

  public List<ActionForm> close(Breaker breaker) {
    return offered(
        form(UserCommand.CLOSE_BREAKER, "status.close")
            .carrying("runbook", breaker.runbook())
            .carrying("target", breaker.target()));
  }

  public List<ActionForm> take(LockSummary lock) {
    return lock.queue().isEmpty()
        ? List.of()
        : offered(
            form(UserCommand.TAKE_LOCK, "status.take")
                .danger()
                .saying(text("status.take.about"))
                .carrying("name", lock.key()));
  }

  /** Whoever is on call may have no other rights, so the schedule alone says who may take over. */
  public List<ActionForm> shifts(OnCallView schedule) {
    ActionForm take =
        form(UserCommand.TAKE_SHIFT, "status.shift.take", until())
            .saying(text("status.shift.take.about"))
            .carrying("name", schedule.schedule());
    ActionForm giveBack =
        form(UserCommand.GIVE_BACK_SHIFT, "status.shift.give-back")
            .saying(text("status.shift.give-back.about"))
            .carrying("name", schedule.schedule());
    return schedule.takeovers().isEmpty() ? List.of(take) : List.of(take, giveBack);
  }

  public List<ActionForm> turn(ScheduleSummary schedule) {
    return switch (schedule.state()) {
      case ACTIVE ->
          offered(
              form(UserCommand.PAUSE_SCHEDULE, "pause")
                  .saying(text("status.schedule.pause.about"))
                  .carrying("name", schedule.id()));
      case PAUSED ->
          offered(form(UserCommand.RESUME_SCHEDULE, "resume").carrying("name", schedule.id()));
      case PENDING, REFUSED -> List.of();
    };
  }

  private List<ActionForm> offered(ActionForm form) {
    return executes ? List.of(form) : List.of();
  }

  private ActionForm form(UserCommand command, String label, Input... inputs) {
    return ActionForm.of(command, text(label))
        .asking(inputs)
        .asking(Input.area("reason", text("reason")).requiredIf(command.needsReason()));
  }

  private Input until() {
    return Input.of("datetime-local", "until", text("status.freeze.until"))
        .optional()
        .withHint(visit.words().zoneName());
  }

  private String text(String key) {
    return visit.words().text(key);
  }
}
