package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.ManualStart;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.Sandbox;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A run of {@code flags-roll-back}, which is held at the second of its three undos, and the order
 * that it gets after the upgrade.
 */
enum HeldRollback {
  FAILED_AND_RETRIED(FlagService.Fault.REFUSED, WayOn.RETRY, "on off", "on off"),
  FAILED_AND_DONE_BY_HAND(FlagService.Fault.REFUSED, WayOn.DONE, "on off", "on"),
  FAILED_AND_LEFT(FlagService.Fault.REFUSED, WayOn.ABORT, "on off", "on"),
  UNKNOWN_AND_RETRIED(FlagService.Fault.LOST_BEFORE, WayOn.RETRY, "on off", "on colleague off"),
  UNKNOWN_AND_CONFIRMED(FlagService.Fault.LOST_AFTER, WayOn.DONE, "on off", "on off colleague"),
  UNKNOWN_AND_LEFT(FlagService.Fault.LOST_AFTER, WayOn.ABORT, "on", "on off colleague");

  private final FlagService.Fault fault;
  private final WayOn order;
  private final String first;
  private final String second;

  /** The last two are the histories of the first and the second flag when the run has ended. */
  HeldRollback(FlagService.Fault fault, WayOn order, String first, String second) {
    this.fault = fault;
    this.order = order;
    this.first = first;
    this.second = second;
  }

  /** Returns the id of the run, which still has to be approved. */
  String start(Sandbox sandbox, FlagService flags) {
    flags.fail(flag("fourth"), true, FlagService.Fault.REFUSED);
    flags.fail(flag("second"), false, fault);
    return ManualStart.withoutTarget(
        sandbox, "flags-roll-back", Map.of("prefix", flag("")), "a rollout");
  }

  HeldStep awaitHold(Sandbox sandbox, String run) {
    List<HeldStep> held =
        Recovery.watching(sandbox)
            .await(run, "is held", view -> view.state() == RunState.HELD)
            .open()
            .held();
    assertThat(held).as(name()).hasSize(1);
    assertThat(held.getFirst().input()).as(name()).containsEntry("flag", flag("second"));
    assertThat(held.getFirst().unknown()).as(name()).isEqualTo(fault != FlagService.Fault.REFUSED);
    assertThat(held.getFirst().ways())
        .as(name())
        .containsExactlyInAnyOrder(WayOn.RETRY, WayOn.DONE, WayOn.ABORT);
    return held.getFirst();
  }

  void answer(Sandbox sandbox, FlagService flags, String run) {
    HeldStep held = awaitHold(sandbox, run);
    // Otherwise, an undo that ran again would find nothing to change.
    flags.colleagueTurnsOn(flag("third"));
    Recovery.done(new TeamRequests(sandbox).order(run, held, order));
  }

  void assertEnded(Sandbox sandbox, FlagService flags, String run) {
    RunView end = Recovery.watching(sandbox).awaitEnd(run);
    assertThat(Stream.of("first", "second", "third", "fourth").map(this::flag).map(flags::history))
        .as(name())
        .containsExactly(first, second, "on off colleague", "");
    assertThat(end.state()).as(name()).isEqualTo(RunState.FAILED);
  }

  private String flag(String place) {
    return name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + place;
  }
}
