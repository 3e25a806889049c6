package dev.tasuki.starter.pause;

import dev.tasuki.configuration.DeclaredFreezes;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.protocol.api.FreezeView;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Declares, lifts and lists freezes, as authorized by {@link StopRights}. */
public final class Freezing {
  private static final int NAME_CHARACTERS = 60;

  private final TasukiConfiguration configuration;
  private final TemporalSwitches switches;
  private final TemporalRuns temporal;
  private final Signer signer;
  private final StopRights rights;
  private final Audit audit;
  private final Clock clock;

  public Freezing(
      TasukiConfiguration configuration,
      TemporalSwitches switches,
      TemporalRuns temporal,
      ConfiguredTargets targets,
      Signer signer,
      Allowances allowances,
      Audit audit,
      Clock clock) {
    this.configuration = configuration;
    this.switches = switches;
    this.temporal = temporal;
    this.signer = signer;
    this.rights = new StopRights(configuration::people, targets.all(), allowances, clock);
    this.audit = audit;
    this.clock = clock;
  }

  StopRights rights() {
    return rights;
  }

  /** Those of the configuration, and those that were declared. */
  List<FreezeView> shown(List<Signed<FreezeRecord>> declared) {
    List<FreezeView> views = new ArrayList<>();
    Instant now = clock.instant();
    configuration.freezes().values().forEach(f -> views.add(view(f, Optional.empty(), now)));
    for (Signed<FreezeRecord> signed : declared) {
      FreezeRecord body = signed.body();
      views.add(view(Freeze.of(body), Optional.of(body.person().name()), now));
    }
    return views;
  }

  private static FreezeView view(Freeze freeze, Optional<String> by, Instant now) {
    Optional<Instant> end = freeze.endIfOn(now);
    return new FreezeView(
        freeze.name(),
        freeze.when().inWords(),
        end.isPresent(),
        end.filter(until -> !until.equals(Instant.MAX)),
        Stream.concat(freeze.targets().stream(), freeze.environments().stream()).toList(),
        freeze.approvers(),
        freeze.reason(),
        by);
  }

  /**
   * Declares or lifts.
   *
   * @throws RunbookException {@code NOT_ALLOWED}; what the record of switches refuses
   */
  public Answer turn(Person person, FreezeRequest request) {
    try {
      Decisions.checkClick(request.clickId());
      boolean declare = declares(request.action());
      FreezeRecord order =
          new FreezeRecord(
              request.name(),
              declare,
              request.targets(),
              request.environments(),
              request.until(),
              request.approvers(),
              person,
              Decisions.reason(request.reason()),
              request.clickId(),
              clock.instant().truncatedTo(ChronoUnit.MILLIS));
      if (declare) {
        checkNames(order);
        rights.check(person, order.targets(), order.environments());
      } else {
        checkLift(order);
      }
      switches.ready();
      return temporal.update(
          SwitchesWorkflow.ID, SwitchesWorkflow.FREEZE, request.clickId(), signer.sign(order));
    } catch (RunbookException e) {
      audit.refused("freeze", person.name(), Bounded.line(request.name(), 100), e);
      throw e;
    }
  }

  private static boolean declares(String action) {
    return switch (action) {
      case "declare" -> true;
      case "lift" -> false;
      default ->
          throw new RunbookException(
              RunbookError.USAGE_WRONG, Text.of("freeze.unknown-action", Bounded.line(action, 60)));
    };
  }

  private void checkNames(FreezeRecord order) {
    String name = order.name();
    checkNotConfigured(name);
    if (name.length() > NAME_CHARACTERS) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID,
          Text.of("freeze.long-name", name.length(), NAME_CHARACTERS));
    }
    List<Problem> problems =
        DeclaredFreezes.problems(
            configuration, name, order.targets(), order.environments(), order.approvers());
    if (!problems.isEmpty()) {
      Problem first = problems.getFirst();
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID, Bounded.line(first.text(), 300).then(first.hintText()));
    }
  }

  private void checkNotConfigured(String name) {
    if (configuration.freezes().containsKey(name)) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID, Text.of("freeze.is-configured", name));
    }
  }

  /** Goes by the freeze as it was declared, whatever has become of its names in tasuki.yml. */
  private void checkLift(FreezeRecord order) {
    Switchboard board = switches.board();
    Optional<Signed<FreezeRecord>> declared = board.freeze(order.name());
    if (declared.isPresent()) {
      rights.checkLift(order.person(), declared.get().body());
    } else if (board.lifts().stream().map(Signed::body).noneMatch(lift -> repeats(order, lift))) {
      checkNotConfigured(order.name());
      // Refused here: sent on, it could lift a freeze that is declared in this moment.
      board.check(order, clock.instant());
    }
  }

  private static boolean repeats(FreezeRecord order, FreezeRecord lift) {
    return lift.clickId().equals(order.clickId())
        && lift.person().name().equals(order.person().name());
  }
}
