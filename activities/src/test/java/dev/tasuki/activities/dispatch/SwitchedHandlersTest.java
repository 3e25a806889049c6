package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.activities.handler.SwitchedOff;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.systems.http.HttpRequestHandler;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.http.DeclaredRequest;
import dev.tasuki.catalogue.http.PathPattern;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Handlers that are paused or frozen, by a switch that is thrown before, between or after requests.
 */
class SwitchedHandlersTest {
  private final RecordingHandler handler = new RecordingHandler();
  private final RecordingCredentials credentials = new RecordingCredentials();
  private Switches switches = _ -> {};
  private Replication replication = Replication.NONE;

  @AutoClose
  private final ThroughTemporal temporal =
      new ThroughTemporal(
          new ActionActivity(
              new HandlerList(
                  List.of(handler, new HttpRequestHandler(ownApi(), MonitoringApis.NONE.signing())),
                  Set.of()),
              List.of(),
              credentials,
              new Switches() {
                @Override
                public void check(Change change) {
                  switches.check(change);
                }

                @Override
                public Replication replication() {
                  return replication;
                }
              },
              List.of(),
              Optional.empty(),
              Optional.empty(),
              Journal.NONE));

  /** A system without an address: nothing can be sent to it. */
  private static Systems ownApi() {
    DeclaredRequest purge =
        new DeclaredRequest(
            "cache",
            "POST",
            new PathPattern("/purge"),
            Risk.REVERSIBLE,
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty());
    NamedSystem cache =
        new NamedSystem(
            "cache", SystemKind.HTTP, List.of(), new TreeMap<>(), new TreeMap<>(), List.of(purge));
    return new Systems(new NamedSystems(new TreeMap<>(Map.of("cache", cache)), false), _ -> "");
  }

  private Standstill stoppedAt(int check) {
    AtomicInteger checks = new AtomicInteger();
    switches =
        _ -> {
          if (checks.incrementAndGet() == check) {
            throw SwitchedOff.paused(7, Text.unkeyed("set by the test"));
          }
        };
    FailureDetails failure =
        ThroughTemporal.failureOf(
            catchThrowable(() ->
                temporal.call("kubernetes.cordon", Calls.of("node", "n1"), ActionAnswer.class)));
    assertThat(failure.code()).isEqualTo(RunbookError.PAUSED.id());
    return failure.standstill().orElseThrow();
  }

  @Test
  void whatIsPausedIsNotTouched() {
    assertThat(stoppedAt(1)).isEqualTo(new Standstill(7, false));
    assertThat(handler.acted).isZero();
  }

  /** A probe proves nothing while the old side may still act. */
  @Test
  void afterAFailoverAChangeWaitsForThePauseBeforeItIsProbed() {
    replication =
        new Replication(true, 2, "b", List.of("a", "b"), List.of(Instant.EPOCH, Instant.EPOCH));
    assertThat(stoppedAt(1).midway()).isFalse();

    FailureDetails afterThePause =
        ThroughTemporal.failureOf(
            catchThrowable(() ->
                temporal.call("kubernetes.cordon", Calls.of("node", "n1"), ActionAnswer.class)));

    assertThat(afterThePause.code()).isEqualTo(RunbookError.RUN_RESET.id());
    assertThat(handler.acted).isZero();
  }

  @Test
  void aPauseBetweenTheCheckAndTheFirstRequestStopsItToo() {
    assertThat(stoppedAt(2).midway()).isFalse();
    assertThat(handler.acted).isZero();
  }

  @Test
  void aPauseStopsWhatMayBeRepeatedBetweenTwoOfItsRequests() {
    handler.requests = 3;
    assertThat(stoppedAt(3)).isEqualTo(new Standstill(7, true));
    assertThat(handler.acted).isEqualTo(1);
  }

  @Test
  void whatUndoesIsNoMatterForAFreeze() {
    List<Boolean> frozen = new ArrayList<>();
    switches = change -> frozen.add(change.freezes());
    temporal.call("kubernetes.cordon", Calls.of("node", "n1"), ActionAnswer.class);
    credentials.aside = true;
    temporal.call("kubernetes.cordon", Calls.of("node", "n1"), ActionAnswer.class);
    assertThat(frozen).containsExactly(true, true, false, false);
  }

  @Test
  void aRequestToATeamsOwnApiIsAMatterForAFreeze() {
    List<Boolean> frozen = new ArrayList<>();
    switches =
        change -> {
          frozen.add(change.freezes());
          throw SwitchedOff.paused(1, Text.unkeyed("set by the test"));
        };
    ActionCall call =
        Calls.of(new TreeMap<>(Map.of("system", "cache", "method", "POST", "path", "/purge")));
    Throwable thrown =
        catchThrowable(() -> temporal.call("http.request", call, ActionAnswer.class));
    assertThat(ThroughTemporal.failureOf(thrown).code()).isEqualTo(RunbookError.PAUSED.id());
    assertThat(frozen).containsExactly(true);
  }

  @Test
  void looksAndProbesGoOnWhereEverythingIsPaused() {
    switches =
        _ -> {
          throw SwitchedOff.paused(1, Text.unkeyed("set by the test"));
        };
    handler.assertLooksAndProbes(temporal);
  }
}
