package dev.tasuki.starter.standing;

import com.google.common.base.Suppliers;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingBoard;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says beforehand whether runs will pass their gates with nobody present. The bounds that depend on
 * a preview are known only to the run.
 */
@Singleton
public final class StandingForecasts {
  private static final Logger LOG = LoggerFactory.getLogger(StandingForecasts.class);

  private final StandingApprovals approvals;
  private final TasukiConfiguration configuration;

  StandingForecasts(StandingApprovals approvals, TasukiConfiguration configuration) {
    this.approvals = approvals;
    this.configuration = configuration;
  }

  /** Whether a run needs anybody. */
  public enum Kind {
    /** A standing approval covers all its gates. */
    COVERED,
    /** It has nothing to ask, or is meant to ask. */
    AS_WRITTEN,
    /** It is meant to need nobody, but it will ask, or that is not known. */
    UNCOVERED
  }

  /** A kind, and the sentences that explain it, if it needs any. */
  public record Forecast(Kind kind, Text says) {}

  /** For several scheduled starts at their times. It reads the standing approvals at most once. */
  public BiFunction<RunStart, Instant, Forecast> ofStarts() {
    Supplier<Optional<StandingBoard>> board = Suppliers.memoize(this::board);
    return (start, at) -> of(start, at, board);
  }

  private Forecast of(RunStart start, Instant at, Supplier<Optional<StandingBoard>> board) {
    GatedSteps steps = new GatedSteps(start.runbook().pin(), start.target());
    if (start.mode() != Mode.EXECUTE || !steps.mayAsk()) {
      return new Forecast(Kind.AS_WRITTEN, Text.EMPTY);
    }
    String runbook = start.runbook().definition().id();
    Forecast attended = new Forecast(Kind.AS_WRITTEN, Text.of("standing.next.asks"));
    if (configuration.policy().standingRule(runbook, start.target().name()).isEmpty()) {
      return attended;
    }
    if (board.get().isEmpty()) {
      return new Forecast(Kind.UNCOVERED, Text.of("standing.next.unknown"));
    }
    List<String> place = List.of(runbook, start.target().name(), start.requester().name());
    List<StandingApproval> own =
        board.get().get().approvals().reversed().stream()
            .filter(it -> it.terms().place().equals(place))
            .toList();
    for (StandingApproval approval : own) {
      StandingTerms terms = approval.terms();
      if (whyOutside(approval, start, at).isEmpty()) {
        Text covers = Text.of("standing.next.covered", approval.id());
        return steps.mayAskBeyond(terms.risk())
            ? new Forecast(
                Kind.AS_WRITTEN, Text.join(" ", covers, Text.of("standing.next.still-asks")))
            : new Forecast(Kind.COVERED, covers);
      }
    }
    // Whoever has revoked the last one wants the runs to ask.
    return own.stream()
        .filter(it -> it.whyOver(at).isEmpty())
        .findFirst()
        .or(() -> own.stream().findFirst().filter(it -> it.revocation().isEmpty()))
        .map(it ->
            new Forecast(
                Kind.UNCOVERED,
                Text.of(
                    "standing.next.uncovered",
                    it.id(),
                    whyOutside(it, start, at).orElse(Text.EMPTY),
                    advice(it))))
        .orElse(attended);
  }

  private Optional<Text> whyOutside(StandingApproval approval, RunStart start, Instant at) {
    StandingJudge.Status status = approvals.status(approval);
    StandingTerms terms = approval.terms();
    if (status.state() != StandingJudge.State.ACTIVE) {
      return Optional.of(status.says());
    }
    if (approval.whyOver(at).isPresent()) {
      return Optional.of(Text.of("standing.next.ends"));
    }
    if (approval.isUsedUp(at)) {
      return Optional.of(Text.of("standing.outside.count", terms.usesPerDay()));
    }
    return terms.whyOutside(start.runbook().parameters(start.parameters()));
  }

  private Text advice(StandingApproval approval) {
    return approvals.status(approval).state().awaitsGrants()
        ? Text.of("standing.next.grant", approval.id())
        : Text.of("standing.next.renew", approval.id());
  }

  /** What a reload has done to the standing approvals of these runbooks, for whoever has asked. */
  public List<Text> afterChangeOf(List<String> runbooks, Person person) {
    if (configuration.policy().standing().stream()
        .allMatch(rule -> Collections.disjoint(rule.runbooks(), runbooks))) {
      return List.of();
    }
    Optional<StandingBoard> board = board();
    if (board.isEmpty()) {
      return List.of(Text.of("standing.next.unknown"));
    }
    // For each place, the one in force, or else the newest that is outdated.
    Map<List<String>, Text> lines = new LinkedHashMap<>();
    for (StandingApproval approval : board.get().approvals().reversed()) {
      StandingTerms terms = approval.terms();
      if (runbooks.contains(terms.runbook()) && approvals.mayView(person, approval)) {
        StandingJudge.State state = approvals.status(approval).state();
        String subject = Target.after(terms.runbook(), terms.target());
        if (state == StandingJudge.State.ACTIVE) {
          lines.put(terms.place(), Text.of("standing.reload.in-force", approval.id(), subject));
        } else if (state == StandingJudge.State.OUTDATED) {
          lines.putIfAbsent(
              terms.place(),
              Text.of("standing.reload.outdated", approval.id(), subject, advice(approval)));
        }
      }
    }
    return List.copyOf(lines.values());
  }

  /** Empty if it cannot be read, which must fail neither a list of schedules nor a reload. */
  private Optional<StandingBoard> board() {
    try {
      return Optional.of(approvals.reconcile());
    } catch (RunbookException e) {
      LOG.warn("the standing approvals cannot be read: {}", e.getMessage());
      return Optional.empty();
    }
  }
}
