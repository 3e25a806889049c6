package dev.tasuki.starter.standing;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.api.GrantRequest;
import dev.tasuki.protocol.api.StandingRequest;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.protocol.standing.ConfiguredStanding;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.protocol.standing.StandingWatch;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.standing.GrantRecord;
import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingBoard;
import dev.tasuki.runs.standing.StandingEvent;
import dev.tasuki.runs.standing.StandingRecord;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.standing.TemporalStanding;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Requests, grants, revokes and lists standing approvals, for every front end. Workers verify each
 * grant again.
 */
@Singleton
public final class StandingApprovals implements StandingService {
  private static final int ID_DIGITS = 8;
  private static final int LONGEST_TERMS = 16_000;

  private final Runbooks runbooks;
  private final Runs runs;
  private final ConfiguredTargets targets;
  private final Allowances allowances;
  private final Signer signer;
  private final Audit audit;
  private final Clock clock;
  private final ConfiguredStanding settings;
  private final StandingJudge judge;
  private final StandingWatch watch;
  private final RequestedVersions versions;
  private final WorkerSurvey survey;

  StandingApprovals(
      TasukiConfiguration configuration,
      WorkflowClient client,
      Journal journal,
      PayloadStores payloads,
      Runbooks runbooks,
      Runs runs,
      ConfiguredTargets targets,
      Allowances allowances,
      Signer signer,
      Audit audit,
      Clock clock) {
    this.versions = new RequestedVersions(payloads.payloads());
    this.survey = new WorkerSurvey(client, signer, clock);
    this.runbooks = runbooks;
    this.runs = runs;
    this.targets = targets;
    this.allowances = allowances;
    this.signer = signer;
    this.audit = audit;
    this.clock = clock;
    this.settings = new ConfiguredStanding(configuration);
    this.judge = new StandingJudge(settings, configuration.keys().verifier());
    this.watch =
        new StandingWatch(
            new TemporalStanding(client, configuration.worker().restoredAt()),
            judge,
            journal,
            clock);
  }

  @Override
  public List<StandingView> list(Person person) {
    StandingBoard board = watch.reconcile();
    return board.approvals().reversed().stream()
        .filter(it -> mayView(person, it))
        .map(it -> view(person, it, board))
        .sorted(Comparator.comparing(StandingView::state))
        .toList();
  }

  @Override
  public StandingView show(Person person, String id) {
    StandingBoard board = watch.reconcile();
    return view(person, find(person, id, board), board);
  }

  /** A runbook on a target. */
  public record Place(String runbook, String target) {}

  /** Where the policy allows standing approvals, and the person may ask for one. */
  public List<Place> places(Person person) {
    return settings.configuration().policy().standing().stream()
        .flatMap(rule -> Lists.cartesianProduct(rule.runbooks(), rule.targets()).stream())
        .map(pair -> new Place(pair.getFirst(), pair.getLast()))
        .distinct()
        .filter(it ->
            runbooks.find(it.runbook()).isPresent()
                && allowances.may(person, Verb.EXECUTE, it.runbook(), settings.target(it.target())))
        .toList();
  }

  /** Whether a front end should offer to start a request from this run's values. */
  public boolean mayStartFrom(Person person, RunView run) {
    return hasSucceeded(run)
        && settings.rule(run.runbook(), run.target().name()).isPresent()
        && allowances.may(person, Verb.EXECUTE, run.runbook(), run.target());
  }

  private static boolean hasSucceeded(RunView run) {
    return run.state() == RunState.DONE
        && run.start().mode() == Mode.EXECUTE
        && run.results().caveat().isEmpty()
        && run.results().verified().orElse(true);
  }

  public StandingDraft draft(Person person, String from, Optional<String> target) {
    return StandingDraft.of(builder(person, StandingRequest.unchanged(from, target)));
  }

  @Override
  public StandingView request(Person person, StandingRequest request) {
    return send(
        person,
        request.from(),
        () -> {
          Decisions.checkClick(request.clickId());
          Instant now = now();
          String id =
              "sa-"
                  + JournalEntry.shortDigest(person.name() + " " + request.clickId())
                      .substring(0, ID_DIGITS);
          TermsBuilder builder = builder(person, request);
          StandingTerms terms = builder.build(now);
          String reason = requiredReason(request.reason());
          TermsBuilder.checkKnown(
              request.integration().stream().toList(),
              settings.configuration().alerts().keySet().stream(),
              "standing.unknown-integration");
          var _ = Bounded.whole("bounds", Json.write(terms), LONGEST_TERMS);
          allowances.check(
              new Person(terms.startedBy(), List.of()),
              Verb.EXECUTE,
              terms.runbook(),
              settings.target(terms.target()));
          StandingRecord record =
              new StandingRecord(
                  id,
                  terms.binding(survey.of(builder.steps(), terms)),
                  person,
                  reason,
                  now,
                  lineOf(person, request.from().strip()));
          judge.checkAllowed(record);
          var _ = judge.policies(terms);
          versions.keep(builder.steps().runbook());
          return new StandingEvent.Requested(signer.sign(record));
        });
  }

  private Optional<String> lineOf(Person person, String from) {
    return namesApproval(from)
        ? Optional.of(find(person, from).request().body().line())
        : Optional.empty();
  }

  private boolean namesApproval(String from) {
    return from.startsWith("sa-") && runbooks.find(from).isEmpty();
  }

  private TermsBuilder builder(Person person, StandingRequest request) {
    String from = request.from().strip();
    if (runbooks.find(from).isPresent()) {
      return builder(person, request, from, Optional.empty(), TermsBuilder.Defaults.NONE);
    }
    if (namesApproval(from)) {
      StandingTerms earlier = find(person, from).terms();
      return builder(
          person,
          request,
          earlier.runbook(),
          Optional.of(earlier.target()),
          TermsBuilder.Defaults.of(earlier));
    }
    if (from.contains("-") && !from.contains(":")) {
      // No short id of a run has a hyphen, so this reports why there is no such runbook.
      var _ = runbooks.get(from);
    }
    RunView run = runs.page(person, runs.find(person, from)).view();
    if (!hasSucceeded(run)) {
      throw TermsBuilder.wrong(Text.of("standing.run-not-done", run.id()));
    }
    Optional<AlertOrigin> alert =
        run.start()
            .alert()
            .filter(it -> settings.configuration().alerts().containsKey(it.integration()));
    return builder(
        person,
        request,
        run.runbook(),
        Optional.of(run.target().name()),
        TermsBuilder.Defaults.of(alert, run.start().parameters()));
  }

  private TermsBuilder builder(
      Person person,
      StandingRequest request,
      String id,
      Optional<String> usualTarget,
      TermsBuilder.Defaults defaults) {
    StartableRunbook runbook = runbooks.get(id);
    Target target =
        targets.choose(
            runbook.definition(),
            request
                .target()
                .or(() -> usualTarget)
                .filter(name -> !name.equals(Target.none().name())));
    allowances.check(person, Verb.EXECUTE, id, target);
    return new TermsBuilder(
        judge, new GatedSteps(runbook.on(target).pin(), target), request, defaults);
  }

  @Override
  public StandingView grant(Person person, String id, GrantRequest request) {
    var _ = sendGrant(person, id, request);
    // Every reading ends what a granted renewal replaces, so that happens before the answer.
    return show(person, id);
  }

  private StandingView sendGrant(Person person, String id, GrantRequest request) {
    return send(
        person,
        id,
        () -> {
          StandingApproval approval = find(person, id);
          StandingJudge.Status status = status(approval);
          if (!status.state().awaitsGrants() && status.state() != StandingJudge.State.ACTIVE) {
            throw new RunbookException(RunbookError.QUESTION_CLOSED, status.says());
          }
          if (hasAsked(person, approval)) {
            throw new RunbookException(
                RunbookError.REQUESTER_EXCLUDED, Text.of("standing.own-request", person.name()));
          }
          if (!isApprover(person, approval)) {
            throw new RunbookException(
                RunbookError.NOT_APPROVER, Text.of("standing.not-approver", person.name()));
          }
          if (request.revision() != approval.revision()
              || !request.digest().equals(shownDigest(approval))) {
            throw new RunbookException(
                RunbookError.QUESTION_CHANGED, Text.of("standing.changed", approval.id()));
          }
          return decision(person, approval, true, Decisions.reason(request.reason()));
        });
  }

  /** A digest that was read before a suspension must not grant it again afterwards. */
  private static String shownDigest(StandingApproval approval) {
    return Json.digest(List.of(approval.request().body().digest(), approval.revision()));
  }

  @Override
  public StandingView revoke(Person person, String id, String reason) {
    return send(
        person,
        id,
        () -> {
          StandingApproval approval = find(person, id);
          if (!mayRevoke(person, approval)) {
            throw new RunbookException(
                RunbookError.NOT_APPROVER, Text.of("standing.not-approver", person.name()));
          }
          return decision(person, approval, false, requiredReason(reason));
        });
  }

  private StandingEvent decision(
      Person person, StandingApproval approval, boolean granted, String reason) {
    return new StandingEvent.Decided(
        signer.sign(
            new GrantRecord(
                approval.id(),
                approval.request().body().digest(),
                approval.revision(),
                granted,
                person,
                reason,
                now())));
  }

  private StandingView send(Person person, String about, Supplier<StandingEvent> event) {
    try {
      if (!settings.configuration().people().members().containsKey(person.name())
          || allowances.isAgent(person)) {
        throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("standing.members-only"));
      }
      // Read first, so that no read can fail after the event has counted.
      StandingBoard board = watch.registry().board();
      return view(person, watch.registry().apply(event.get()), board);
    } catch (RunbookException e) {
      audit.refused("standing", person.name(), Bounded.line(about, 100), e);
      throw e;
    }
  }

  private static String requiredReason(String reason) {
    if (reason.isBlank()) {
      throw new RunbookException(RunbookError.REASON_MISSING, Text.of("standing.needs-reason"));
    }
    return Decisions.reason(reason);
  }

  private StandingApproval find(Person person, String id) {
    return find(person, id, watch.reconcile());
  }

  private StandingApproval find(Person person, String id, StandingBoard board) {
    return board
        .find(id.strip())
        .filter(it -> mayView(person, it))
        .orElseThrow(() -> StandingBoard.unknown(id));
  }

  boolean mayView(Person person, StandingApproval approval) {
    return allowances.mayView(
        person, approval.terms().runbook(), settings.target(approval.terms().target()));
  }

  private static boolean hasAsked(Person person, StandingApproval approval) {
    return approval.request().body().person().name().equals(person.name());
  }

  private boolean isApprover(Person person, StandingApproval approval) {
    return settings
        .grantor(person, now(), approval.terms())
        .filter(member ->
            judge.policies(approval.terms()).stream().anyMatch(it -> Quorum.mayDecide(it, member)))
        .isPresent();
  }

  /** Stopping is safe, so whoever could pause the runs may revoke it too. */
  private boolean mayRevoke(Person person, StandingApproval approval) {
    StandingTerms terms = approval.terms();
    return hasAsked(person, approval)
        || approval.grants().stream()
            .anyMatch(it -> it.body().person().name().equals(person.name()))
        || allowances.may(person, Verb.EXECUTE, terms.runbook(), settings.target(terms.target()))
        || (judge.status(approval, now()).state().compareTo(StandingJudge.State.ACTIVE) <= 0
            && isApprover(person, approval));
  }

  /** Binds terms that have no places and files to these. */
  void adopt(StandingApproval approval, Function<GatedSteps, List<BoundPart>> parts) {
    var _ =
        watch
            .registry()
            .apply(
                new StandingEvent.Adopted(
                    approval.id(), text(approval).steps().map(parts).orElse(List.of())));
  }

  StandingBoard reconcile() {
    return watch.reconcile();
  }

  /** Its runbook as it is loaded now. */
  private Optional<GatedSteps> loaded(StandingTerms terms) {
    Target target = settings.target(terms.target());
    return runbooks.find(terms.runbook()).map(it -> new GatedSteps(it.on(target).pin(), target));
  }

  private Optional<GatedSteps> unedited(StandingTerms terms) {
    return loaded(terms).filter(it -> it.runbook().digest().equals(terms.definition()));
  }

  StandingJudge.Status status(StandingApproval approval) {
    return approval.whyOver(now()).isEmpty() && unedited(approval.terms()).isEmpty()
        ? new StandingJudge.Status(StandingJudge.State.OUTDATED, Text.of("standing.outside.edited"))
        : judge.status(approval, now());
  }

  private TermsText text(StandingApproval approval) {
    StandingTerms terms = approval.bound().map(approval.terms()::binding).orElse(approval.terms());
    Target target = settings.target(terms.target());
    return new TermsText(
        settings,
        terms,
        approval.request().body().at(),
        unedited(terms)
            .or(() -> versions.find(terms.definition()).map(it -> new GatedSteps(it, target))));
  }

  /** What has outdated it, or how it differs from the last one that was in force in its place. */
  private Optional<StandingView.Section> differences(
      StandingApproval approval, StandingJudge.State state, TermsText text, StandingBoard board) {
    if (state == StandingJudge.State.OUTDATED) {
      return text.steps()
          .flatMap(bound -> loaded(text.terms()).map(now -> TermsDifferences.between(bound, now)))
          .filter(lines -> !lines.isEmpty())
          .map(lines -> StandingView.Section.of(Text.of("standing.section.edits"), lines));
    }
    if (approval.whyOver(now()).isPresent()) {
      return Optional.empty();
    }
    String line = approval.request().body().line();
    List<StandingApproval> granted =
        board.before(approval).reversed().stream().filter(judge::wasGranted).toList();
    return granted.stream()
        .filter(it -> it.request().body().line().equals(line))
        .findFirst()
        .or(() -> granted.stream().findFirst())
        .map(earlier ->
            StandingView.Section.of(
                approval.request().body().renews(earlier.request().body())
                    ? Text.of("standing.section.renews", earlier.id())
                    : Text.of("standing.section.differs", earlier.id()),
                new TermsDifferences(text(earlier), text).lines()));
  }

  /** What its grant does to the others in its place. */
  private Optional<StandingView.Section> neighbours(
      StandingApproval approval, StandingBoard board) {
    StandingRecord request = approval.request().body();
    List<Text> lines =
        board.before(approval).stream()
            .filter(it -> it.whyOver(now()).isEmpty())
            .map(it ->
                request.renews(it.request().body())
                    ? Text.of("standing.line.replaces", it.id())
                    : Text.of("standing.line.beside", it.id()))
            .toList();
    return Optional.of(StandingView.Section.of(Text.of("standing.section.others"), lines))
        .filter(_ -> !lines.isEmpty());
  }

  private StandingView view(Person person, StandingApproval approval, StandingBoard board) {
    StandingRecord request = approval.request().body();
    StandingTerms terms = request.terms();
    StandingJudge.Status status = status(approval);
    List<String> grantedSoFar =
        status.state().awaitsGrants()
            ? judge.grantors(approval).stream().map(Person::name).toList()
            : List.of();
    Text says =
        grantedSoFar.isEmpty()
            ? status.says()
            : Text.join(
                " ",
                status.says(),
                Text.of("standing.granted-so-far", String.join(", ", grantedSoFar)));
    TermsText text = text(approval);
    return new StandingView(
        request.id(),
        terms.runbook(),
        terms.target(),
        status.state(),
        says,
        approval.revision(),
        shownDigest(approval),
        request.person().name(),
        request.reason(),
        terms.until(),
        Streams.concat(
                differences(approval, status.state(), text, board).stream(),
                neighbours(approval, board).filter(_ -> status.state().awaitsGrants()).stream(),
                text.sections().stream())
            .toList(),
        text.scripts(),
        approval.timesUsed(),
        approval.uses().reversed().stream()
            .map(it -> new StandingView.Use(it.run().workflowId(), it.at(), it.result()))
            .toList(),
        status.state().awaitsGrants()
            && !hasAsked(person, approval)
            && isApprover(person, approval)
            && !grantedSoFar.contains(person.name()),
        approval.whyOver(now()).isEmpty() && mayRevoke(person, approval));
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }
}
