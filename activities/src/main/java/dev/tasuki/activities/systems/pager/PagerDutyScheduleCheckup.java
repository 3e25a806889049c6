package dev.tasuki.activities.systems.pager;

import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.configuration.policy.BoardShifts;
import dev.tasuki.configuration.policy.OnCallSchedule;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runs.oncall.PagerShifts;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Reads a schedule as the worker does, and looks for a member behind each coming shift. */
public record PagerDutyScheduleCheckup(
    OnCallSchedule schedule, People people, PagerDutySchedules pagerDuty, Locale language)
    implements Checkup {
  @Override
  public String part() {
    return schedule.part();
  }

  @Override
  public List<Diagnosis> look() {
    OnCallSchedule.InPagerDuty source = schedule.pagerDuty().orElseThrow();
    Instant now = Instant.now();
    List<PagerShifts.Entry> coming;
    try {
      coming =
          pagerDuty.read(source, now).entries().stream()
              .filter(one -> one.until().isAfter(now))
              .toList();
    } catch (SystemFailure e) {
      return wrong(e.how().text());
    }
    List<String> strangers =
        coming.stream()
            .filter(entry -> BoardShifts.memberOf(entry, people).isEmpty())
            .map(PagerShifts.Entry::name)
            .distinct()
            .toList();
    if (!strangers.isEmpty()) {
      return wrong(Text.of("on-call.strangers", source.id(), String.join(", ", strangers)));
    }
    return coming.isEmpty()
        ? wrong(Text.of("on-call.no-shifts", source.id()))
        : List.of(Diagnosis.good(part(), Text.of("on-call.good", source.id()).in(language)));
  }

  private List<Diagnosis> wrong(Text what) {
    return List.of(
        Diagnosis.degraded(part(), what.in(language), Text.of("on-call.fix").in(language)));
  }
}
