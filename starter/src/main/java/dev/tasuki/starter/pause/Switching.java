package dev.tasuki.starter.pause;

import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.RunIds;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.listing.RunIndex;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles pause and resume requests. Anyone who may start something may also pause it. */
public final class Switching {
  private static final Logger LOG = LoggerFactory.getLogger(Switching.class);
  private final TemporalSwitches switches;
  private final Freezing freezing;
  private final TemporalRuns temporal;
  private final RunIndex index;
  private final ConfiguredTargets targets;
  private final Signer signer;
  private final Allowances allowances;
  private final StopRights rights;
  private final Audit audit;
  private final Clock clock;

  public Switching(
      TemporalSwitches switches,
      Freezing freezing,
      TemporalRuns temporal,
      RunIndex index,
      ConfiguredTargets targets,
      Signer signer,
      Allowances allowances,
      Audit audit,
      Clock clock) {
    this.switches = switches;
    this.freezing = freezing;
    this.temporal = temporal;
    this.index = index;
    this.targets = targets;
    this.signer = signer;
    this.allowances = allowances;
    this.rights = freezing.rights();
    this.audit = audit;
    this.clock = clock;
  }

  /** What is paused. */
  public SwitchesAnswer shown() {
    Switchboard board = switches.board();
    return new SwitchesAnswer(board.lost(), board.paused(), freezing.shown(board.freezes()));
  }

  /**
   * Pauses or resumes.
   *
   * @throws RunbookException {@code NOT_ALLOWED}; what the record of switches refuses, in its words
   */
  public Answer turn(Person person, SwitchRequest request) {
    try {
      Decisions.checkClick(request.clickId());
      boolean pause = pauses(request.action());
      SwitchRecord order = order(person, request, pause);
      switches.ready();
      request.since().filter(_ -> !pause).ifPresent(since -> checkSeen(order, since));
      Answer answer =
          temporal.update(
              SwitchesWorkflow.ID, SwitchesWorkflow.SWITCH, order.clickId(), signer.sign(order));
      if (!pause && order.scope() == SwitchScope.EVERYTHING) {
        // Those that waited with a record that was lost would hear of nothing.
        index.paused().forEach(this::wake);
      }
      return answer;
    } catch (RunbookException e) {
      audit.refused("switch", person.name(), Bounded.line(request.toString(), 200), e);
      throw e;
    }
  }

  /** The order has its time already, and the board refuses it if another pause comes after that. */
  private void checkSeen(SwitchRecord resume, Instant since) {
    Optional<Pause> later =
        switches
            .board()
            .pause(resume.scope(), resume.name())
            .filter(it -> it.since().isAfter(since));
    if (later.isPresent()) {
      throw new RunbookException(
          RunbookError.QUESTION_CHANGED, Text.of("pause.not-as-seen", later.get().withWayOn()));
    }
  }

  private void wake(String run) {
    try {
      temporal.signal(run, SwitchesWorkflow.LIFTED);
    } catch (RunbookException e) {
      LOG.info("{} was not told that it goes on: {}", run, e.getMessage());
    }
  }

  private static boolean pauses(String action) {
    return switch (action) {
      case "pause" -> true;
      case "resume" -> false;
      default ->
          throw new RunbookException(
              RunbookError.USAGE_WRONG, Text.of("pause.unknown-action", Bounded.line(action, 60)));
    };
  }

  private SwitchRecord order(Person person, SwitchRequest request, boolean pause) {
    int named =
        (request.run().isPresent() ? 1 : 0)
            + (request.target().isPresent() ? 1 : 0)
            + (request.everything() ? 1 : 0)
            + (request.failover().isPresent() ? 1 : 0);
    if (named != 1 || (pause && request.failover().isPresent())) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("pause.no-scope"));
    }
    if (!pause && request.run().filter(this::pausedAndGone).isPresent()) {
      String run = request.run().get();
      rights.check(person, List.of(run.split(":", -1)[1]), List.of());
      return order(SwitchScope.RUN, run, person, request, false);
    }
    if (request.run().isPresent()) {
      String run = index.find(request.run().get(), one -> one.visibleTo(person, allowances));
      checkRun(person, run, pause);
      return order(SwitchScope.RUN, run, person, request, pause);
    }
    if (request.target().isPresent()) {
      String name = request.target().get();
      checkTarget(person, name, pause);
      return order(SwitchScope.TARGET, name, person, request, pause);
    }
    if (pause) {
      rights.checkPauseOfEverything(person);
    } else {
      rights.check(person, List.of(), List.of());
    }
    String name = request.failover().map(Failover::name).orElse("");
    return order(SwitchScope.EVERYTHING, name, person, request, pause);
  }

  private SwitchRecord order(
      SwitchScope scope, String name, Person person, SwitchRequest request, boolean pause) {
    return new SwitchRecord(
        scope,
        name,
        pause,
        person,
        Decisions.reason(request.reason()),
        request.clickId(),
        clock.instant().truncatedTo(ChronoUnit.MILLIS));
  }

  /** A pause outlives its run: past retention, or after a lost database. */
  private boolean pausedAndGone(String run) {
    return RunIds.isWhole(run)
        && temporal.presence(run) == RunPresence.NONE
        && !RestrictedIds.areIn(run)
        && switches.board().pause(SwitchScope.RUN, run).isPresent();
  }

  private void checkRun(Person person, String run, boolean pause) {
    TemporalRuns.Known known = temporal.known(person, run);
    boolean reads =
        known.mode().filter(mode -> !mode.equals(Mode.EXECUTE.word())).flatMap(Verb::of).stream()
            .anyMatch(verb ->
                allowances.may(person, verb, known.runbook(), known.target(), known.environment()));
    if (!reads) {
      allowances.check(person, Verb.EXECUTE, known.runbook(), known.target(), known.environment());
    }
    if (pause && !known.open()) {
      throw new RunbookException(RunbookError.QUESTION_CLOSED, Text.of("run.already-over", run));
    }
  }

  private void checkTarget(Person person, String name, boolean pause) {
    if (pause && targets.named(name).isEmpty()) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID,
          Text.of(
              "target.not-configured",
              Text.of("noun.cluster-or-account"),
              Bounded.line(name, 100),
              targets.names()));
    }
    rights.check(person, List.of(name), List.of());
  }
}
