package dev.tasuki.starter.console.status;

import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.protocol.oncall.ShiftRequest;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.oncall.OnCallShifts;
import dev.tasuki.starter.pause.Switching;
import dev.tasuki.starter.status.StatusService;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Passes the forms of the status page on to the services that the API and Slack call. */
@Singleton
public final class StatusOrders {
  private static final Map<UserCommand, Order> ORDERS =
      Map.of(
          UserCommand.PAUSE,
          StatusOrders::turn,
          UserCommand.RESUME,
          StatusOrders::turn,
          UserCommand.DECLARE_FREEZE,
          (to, visit) -> to.freeze(visit, "declare"),
          UserCommand.LIFT_FREEZE,
          StatusOrders::lift,
          UserCommand.CLOSE_BREAKER,
          StatusOrders::close,
          UserCommand.TAKE_LOCK,
          StatusOrders::take,
          UserCommand.TAKE_SHIFT,
          (to, visit) -> to.shift(visit, ShiftRequest.TAKE),
          UserCommand.GIVE_BACK_SHIFT,
          (to, visit) -> to.shift(visit, ShiftRequest.GIVE_BACK),
          UserCommand.PAUSE_SCHEDULE,
          (to, visit) -> to.schedule(visit, true),
          UserCommand.RESUME_SCHEDULE,
          (to, visit) -> to.schedule(visit, false));

  private final Switching switching;
  private final StatusService status;
  private final OnCallShifts shifts;

  StatusOrders(Switching switching, StatusService status, OnCallShifts shifts) {
    this.switching = switching;
    this.status = status;
    this.shifts = shifts;
  }

  private interface Order {
    PageReply send(StatusOrders to, Visit visit);
  }

  /** The commands whose forms the page takes. */
  public static Set<UserCommand> commands() {
    return ORDERS.keySet();
  }

  PageReply send(Visit visit) {
    return Objects.requireNonNull(ORDERS.get(visit.form().command(commands()))).send(this, visit);
  }

  private PageReply turn(Visit visit) {
    FormValues form = visit.form();
    SwitchScope scope =
        form.read(
            "scope",
            word ->
                Stream.of(SwitchScope.values()).filter(it -> it.word().equals(word)).findFirst());
    Optional<Long> failover =
        form.find("name").filter(_ -> scope == SwitchScope.EVERYTHING).flatMap(Failover::versionIn);
    return visit.back(
        switching.turn(
            visit.person(),
            new SwitchRequest(
                form.order(),
                form.find("name").filter(_ -> scope == SwitchScope.RUN),
                form.find("name").filter(_ -> scope == SwitchScope.TARGET),
                scope == SwitchScope.EVERYTHING && failover.isEmpty(),
                form.get("reason"),
                form.clickId(),
                failover,
                form.find("since").map(_ -> form.read("since", Pause::time)))));
  }

  private PageReply lift(Visit visit) {
    String name = visit.form().get("name");
    String seen = visit.form().get("seen");
    if (status.switches(visit.person()).freezes().stream()
        .anyMatch(it -> it.name().equals(name) && !it.when().equals(seen))) {
      throw new RunbookException(
          RunbookError.QUESTION_CHANGED, Text.of("freeze.not-as-seen", name));
    }
    return freeze(visit, "lift");
  }

  private PageReply freeze(Visit visit, String action) {
    FormValues form = visit.form();
    return visit.back(
        status.freeze(
            visit.person(),
            new FreezeRequest(
                action,
                form.get("name"),
                form.find("target").stream().toList(),
                List.of(),
                form.moment("until", visit.words().zone()),
                List.of(),
                form.get("reason"),
                form.clickId())));
  }

  private PageReply close(Visit visit) {
    FormValues form = visit.form();
    return visit.back(
        status.close(
            visit.person(),
            new CloseRequest(
                form.get("runbook"), form.get("target"), form.get("reason"), form.clickId())));
  }

  private PageReply take(Visit visit) {
    FormValues form = visit.form();
    return visit.back(
        status.take(
            visit.person(), new TakeRequest(form.get("name"), form.get("reason"), form.clickId())));
  }

  private PageReply shift(Visit visit, String action) {
    FormValues form = visit.form();
    OnCallView after =
        shifts.order(
            visit.person(),
            new ShiftRequest(
                action,
                form.get("name"),
                Optional.empty(),
                form.moment("until", visit.words().zone()),
                form.get("reason"),
                form.clickId()));
    return new PageReply.Moved(visit.address(), visit.words().said(after.lines().getFirst()));
  }

  private PageReply schedule(Visit visit, boolean paused) {
    FormValues form = visit.form();
    return visit.back(
        status.pause(
            visit.person(),
            new ScheduleRequest(form.get("name"), paused, form.get("reason"), form.find("seen"))));
  }
}
