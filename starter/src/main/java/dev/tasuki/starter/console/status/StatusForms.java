package dev.tasuki.starter.console.status;

import dev.tasuki.protocol.api.FreezeView;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.console.form.Input;
import java.util.List;

/**
 * The forms of the status page. They only offer: the services judge each order.
 *
 * @param executes whether the reader may execute anything, which all of these orders need
 */
public record StatusForms(Visit visit, boolean executes, List<String> targets) {
  public List<ActionForm> killSwitch() {
    return offered(
        form("pause", "status.kill")
            .danger()
            .saying(text("status.kill.about"))
            .carrying("scope", SwitchScope.EVERYTHING.word())
            .asking(reason()));
  }

  public List<ActionForm> pauseTarget() {
    return offered(
        form("pause", "status.pause-target")
            .carrying("scope", SwitchScope.TARGET.word())
            .asking(Input.select("name", text("target"), targets, name -> name), reason()));
  }

  public List<ActionForm> resume(SwitchScope scope, String name) {
    return offered(
        form("resume", "resume")
            .carrying("scope", scope.word())
            .carrying("name", name)
            .asking(reason().optional()));
  }

  public List<ActionForm> declareFreeze() {
    return offered(
        form("declare", "status.freeze")
            .asking(
                Input.line("name", text("status.freeze.name"))
                    .withHint(text("status.freeze.name.hint")),
                Input.select("target", text("target"), targets, name -> name)
                    .optional()
                    .withHint(text("status.freeze.target.hint")),
                Input.of("datetime-local", "until", text("status.freeze.until"))
                    .optional()
                    .withHint(visit.words().zoneName()),
                reason()));
  }

  /** One of tasuki.yml is lifted there. */
  public List<ActionForm> lift(FreezeView freeze) {
    return freeze.by().isEmpty()
        ? List.of()
        : List.of(
            form("lift", "status.lift")
                .carrying("name", freeze.name())
                .asking(reason().optional()));
  }

  public List<ActionForm> close(Breaker breaker) {
    return offered(
        form("close", "status.close")
            .carrying("runbook", breaker.runbook())
            .carrying("target", breaker.target())
            .asking(reason()));
  }

  public List<ActionForm> take(LockSummary lock) {
    return lock.queue().isEmpty()
        ? List.of()
        : offered(
            form("take", "status.take")
                .danger()
                .saying(text("status.take.about"))
                .carrying("name", lock.key())
                .asking(reason()));
  }

  private List<ActionForm> offered(ActionForm form) {
    return executes ? List.of(form) : List.of();
  }

  private ActionForm form(String order, String label) {
    return ActionForm.of(order, text(label));
  }

  private Input reason() {
    return Input.area("reason", text("reason"));
  }

  private String text(String key) {
    return visit.words().text(key);
  }
}
