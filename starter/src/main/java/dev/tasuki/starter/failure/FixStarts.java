package dev.tasuki.starter.failure;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.ContainFirst;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.FindingCard;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.UnavailableFix;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** Starts the fix that a run has proposed, with that run's alert and finding. */
@Singleton
public final class FixStarts {
  private static final int LONGEST_FINDING = 1_000;
  private static final int MOST_ATTEMPTS = 20;
  private static final String TRIAGE = "incident-initial-response";

  private final TasukiConfiguration configuration;
  private final Runs runs;
  private final TemporalRuns temporal;

  FixStarts(TasukiConfiguration configuration, Runs runs, TemporalRuns temporal) {
    this.configuration = configuration;
    this.runs = runs;
    this.temporal = temporal;
  }

  /**
   * What became of a wish for a fix.
   *
   * @param request the same start, for a form or a plan
   * @param started absent if the fix would change something before it asks, so that its plan has to
   *     be confirmed
   */
  public record FixStart(StartRequest request, Optional<StartAnswer> started) {}

  /**
   * Starts an offer of a run, or joins the open run of that offer.
   *
   * @param number of the {@link FixOffer}
   * @throws RunbookException {@code USAGE_WRONG} if there is no such offer, or as {@link
   *     Runs#start(Person, StartRequest, Optional)}
   */
  public FixStart start(Person person, String run, int number) {
    RunView found = runs.page(person, runs.find(person, run)).view();
    FixOffer offer =
        FixOffer.of(found).stream()
            .filter(it -> it.number() == number)
            .findFirst()
            .orElseThrow(() ->
                new RunbookException(RunbookError.USAGE_WRONG, Text.of("fix.none", found.id())));
    StartRequest request =
        new StartRequest(
            offer.runbook(),
            Optional.of(found.target()).filter(Target::isPlace).map(Target::name),
            offer.parameters(),
            Optional.of(Mode.EXECUTE.word()),
            Optional.of(found.reasonForExecution()),
            Optional.empty(),
            temporal.known(found.id()).incident(),
            Optional.of(found.start().drill()));
    Optional<String> definition =
        Allowances.isClient(person) || found.start().agent().isPresent()
            ? Optional.empty()
            : definitionThatAsksFirst(person, request);
    if (definition.isEmpty()) {
      return new FixStart(request, Optional.empty());
    }
    Optional<UnavailableFix> unavailable = found.results().whyUnavailable(offer.runbook());
    if (unavailable.isPresent()) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, unavailable.get().refusal());
    }
    // A runbook that was reloaded since the plan may change something before it asks.
    StartRequest planned = request.confirmed(request.target(), definition.get());
    RunStart allowed = runs.allowed(person, planned, Optional.empty());
    return new FixStart(request, Optional.of(runs.start(unused(fixing(found, offer, allowed)))));
  }

  /** False for the triage, which opens an incident and changes no system. */
  public static boolean isFix(FixOffer offer) {
    return !offer.runbook().equals(TRIAGE);
  }

  /** A proposal may leave a parameter to the responder, or need another kind of target. */
  private Optional<String> definitionThatAsksFirst(Person person, StartRequest request) {
    try {
      PlanAnswer plan = runs.plan(person, request);
      List<String> unasked =
          configuration.policy().containFirst().map(ContainFirst::actions).orElse(List.of());
      return asksFirst(plan, unasked) ? Optional.of(plan.definitionDigest()) : Optional.empty();
    } catch (RunbookException e) {
      if (e.error() == RunbookError.PARAMETER_INVALID || e.error() == RunbookError.USAGE_WRONG) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Whether it comes to an approval request, before which nothing is changed that anybody would
   * notice.
   */
  static boolean asksFirst(PlanAnswer plan, List<String> unasked) {
    return !plan.gates().isEmpty()
        && plan.changes().stream()
            .allMatch(change ->
                !unasked.contains(change.action())
                    && (change.gate().isPresent()
                        || !Risk.ofWord(change.risk()).atLeast(Risk.DISRUPTIVE)));
  }

  /**
   * The rights are those of the person in any case; only who may approve depends on the requester.
   */
  private RunStart fixing(RunView found, FixOffer offer, RunStart allowed) {
    boolean ofAlert =
        configuration.policy().alertIsRequester()
            && found.start().requester().name().startsWith("alert:");
    String finding =
        FindingCard.of(found, configuration.language()).map(FindingCard::cause).orElse("");
    FixOrigin origin =
        new FixOrigin(
            found.id(),
            Bounded.line(finding, LONGEST_FINDING),
            allowed.requester(),
            found.results().finding().flatMap(RunFinding::forItsFix));
    return new RunStart(
        allowed.runbook(),
        allowed.target(),
        allowed.parameters(),
        ofAlert ? found.start().requester() : allowed.requester(),
        Mode.EXECUTE,
        allowed.reason(),
        found
            .start()
            .alert()
            .map(it ->
                new AlertOrigin(
                    it.integration(),
                    it.identity(),
                    it.name(),
                    it.summary(),
                    it.link(),
                    it.since())),
        List.of("fix", found.start().firstRunId(), Integer.toString(offer.number())),
        allowed.severity(),
        Optional.of(allowed.occasion().orElseGet(() -> new Occasion("", false)).fixing(origin)));
  }

  /** After a denial or a failure, the same fix may be asked for again. */
  private RunStart unused(RunStart first) {
    RunStart start = first;
    for (int attempt = 1;
        attempt < MOST_ATTEMPTS && runs.presence(start.id()) == RunPresence.OVER;
        attempt++) {
      start = first.further(attempt);
    }
    return start;
  }
}
