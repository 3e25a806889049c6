package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.systems.pager.PagerDutySchedules;
import dev.tasuki.catalogue.systems.PagerEvent;
import dev.tasuki.catalogue.systems.PagerIncident;
import dev.tasuki.configuration.policy.OnCallSchedule;
import dev.tasuki.runs.oncall.PagerShifts;
import dev.tasuki.sandbox.fake.Moment;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class PagerHandlersTest {
  @AutoClose private final SystemsFixture on = new SystemsFixture();

  static PagerEvent.Input event(String op) {
    return new PagerEvent.Input(op, "INC-1", "sre", SystemsFixture.HOSTILE, "critical");
  }

  private void send(String step, String op) {
    on.attempt.step = step;
    on.act(PagerEvent.CONTRACT, event(op));
  }

  private PagerIncident.Output incident() {
    return on.act(PagerIncident.CONTRACT, new PagerIncident.Input("INC-1", ""));
  }

  @Test
  void anIncidentIsFollowedToItsEndAndAnotherStepPagesAnew() {
    assertThat(incident().status()).isEqualTo("none");
    send("one", "trigger");
    assertThat(on.lastBody().at("/payload/summary").asText())
        .startsWith("'=cmd")
        .doesNotContainPattern("\\p{C}");
    assertThat(incident())
        .extracting("acknowledged", "assignedTo", "level")
        .containsExactly(false, "Hanako Yamada", 1L);
    send("two", "acknowledge");
    send("three", "resolve");
    assertThat(incident())
        .extracting("status", "acknowledged", "by")
        .containsExactly("resolved", true, "Hanako Yamada");
    send("four", "trigger");
    assertThat(incident().status()).isEqualTo("triggered");
  }

  @Test
  void aLostPageWakesNobodyTwiceEvenIfItWasResolvedMeanwhile() {
    on.lose("/enqueue", Moment.AFTER_EFFECT, PagerEvent.CONTRACT, event("trigger"));
    send("step", "trigger");
    send("a person", "resolve");
    send("step", "trigger");
    assertThat(on.effects()).containsExactly("page", "resolve");
  }

  @Test
  void aPageThatNeverArrivedIsSentAgainWhileIncidentsCannotBeRead() {
    on.lose("/enqueue", Moment.BEFORE_EFFECT, PagerEvent.CONTRACT, event("trigger"));
    on.answer(request -> request.method().equals("GET"), 503, "");
    send("step", "trigger");
    assertThat(on.effects()).containsExactly("page");
  }

  private PagerShifts shifts(String schedule) {
    return new PagerDutySchedules(on.apis().systems())
        .read(
            new OnCallSchedule.InPagerDuty(schedule, Optional.empty()),
            Instant.parse("2027-01-05T12:00:00Z"));
  }

  @Test
  void aShiftBasedScheduleIsReadAsOneOfLayersIs() {
    assertThat(shifts("PSHIFTS").entries()).hasSize(1).isEqualTo(shifts("PONCALL").entries());
    assertThatThrownBy(() -> shifts("PNOSUCH")).hasMessageContaining("404");
  }
}
