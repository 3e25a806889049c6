package dev.tasuki.activities.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.configuration.policy.StandingRule;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.SignedEntries;
import dev.tasuki.protocol.standing.StandingClaim;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.protocol.standing.StandingRegistry;
import dev.tasuki.protocol.standing.StandingSettings;
import dev.tasuki.protocol.standing.StandingWatch;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.standing.GrantRecord;
import dev.tasuki.runs.standing.RootRun;
import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingBoard;
import dev.tasuki.runs.standing.StandingEvent;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.runs.standing.StandingRecord;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.standing.ValueBound;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.testing.SamplePreview;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The worker judges each call by itself, whatever the run has claimed at its gate. */
final class StandingCheckTest {
  private static final Person SCHEDULE = new Person("schedule:node-replace", List.of());

  private final Forgery run = new Forgery();
  private final Installation installation = new Installation();
  private final StandingRecord request =
      new StandingRecord(
          "sa-1",
          new StandingTerms(
              "node-replace",
              Forgery.RUNBOOK.digest(),
              "prod-a",
              SCHEDULE.name(),
              new ValueBound.Anything(),
              new TreeMap<>(),
              new TreeMap<>(Map.of("node", ValueBound.parse("ip-10-0-1-17,ip-10-0-1-18"))),
              new TreeMap<>(),
              Risk.DISRUPTIVE,
              List.of(new StandingTerms.GateKind(Risk.DISRUPTIVE, List.of())),
              List.of(),
              1,
              1,
              Forgery.NOW.plus(Duration.ofDays(1)),
              Optional.empty()),
          Forgery.REQUESTER,
          "nightly",
          Forgery.NOW,
          Optional.empty());
  private final KeptIds journal = new KeptIds();
  private Instant now = Forgery.NOW;
  private final StandingCheck check =
      new StandingCheck(
          new StandingWatch(
              installation,
              new StandingJudge(installation, Forgery.KEYS.verifier()),
              journal,
              () -> now),
          run,
          _ -> installation.oneOfSre,
          Forgery.QUEUE);
  private final Trust trust = run.trust(now).with(check);

  /** The node is not known at the gate, so only the worker's check of the call can bound it. */
  @BeforeEach
  void grant() {
    run.start =
        new StartRecord(
            Forgery.RUN,
            Forgery.RUNBOOK.digest(),
            new TreeMap<>(),
            Forgery.TARGET,
            SCHEDULE,
            Mode.EXECUTE,
            "",
            Optional.empty(),
            now);
    run.signed = Forgery.KEYS.signer().sign(run.start);
    run.begun().deferred.put("node", "${params.node}");
    installation.apply(new StandingEvent.Requested(Forgery.KEYS.signer().sign(request)));
    installation.apply(new StandingEvent.Decided(decision(Forgery.HANAKO, true, Forgery.KEYS)));
  }

  private Signed<GrantRecord> decision(Person person, boolean granted, SigningKeys keys) {
    return decision(request, person, granted, keys);
  }

  private Signed<GrantRecord> decision(
      StandingRecord request, Person person, boolean granted, SigningKeys keys) {
    return keys.signer()
        .sign(new GrantRecord(request.id(), request.digest(), 1, granted, person, "checked", now));
  }

  private void decide(StandingRecord about, Person person, boolean granted) {
    installation.apply(new StandingEvent.Decided(decision(about, person, granted, Forgery.KEYS)));
  }

  /** A later request in the same place. It covers other alerts, or the same starts. */
  private StandingRecord later(String id, ValueBound alerts, Optional<String> line) {
    StandingTerms old = request.terms();
    StandingTerms terms =
        new StandingTerms(
            old.runbook(),
            old.definition(),
            old.target(),
            old.startedBy(),
            alerts,
            old.parameters(),
            old.inputs(),
            old.bindings(),
            old.risk(),
            old.gates(),
            old.losses(),
            1,
            1,
            old.until(),
            Optional.empty());
    StandingRecord later = new StandingRecord(id, terms, Forgery.REQUESTER, "again", now, line);
    installation.apply(new StandingEvent.Requested(Forgery.KEYS.signer().sign(later)));
    return later;
  }

  private List<String> open() {
    var _ = claim(true);
    return installation.board.approvals().stream()
        .filter(it -> it.whyOver(now).isEmpty())
        .map(StandingApproval::id)
        .toList();
  }

  @Test
  void theGrantOfARenewalEndsItsPredecessorForGood() {
    StandingProof proof = claim(false).proof().orElseThrow();
    StandingRecord renewal = later("sa-2", ValueBound.parse("Other"), Optional.of("sa-1"));
    decide(renewal, Forgery.REQUESTER, true);
    assertThat(change(proof)).as("until an approver has granted the renewal").isNotEmpty();
    StandingBoard beforeTheGrant = installation.board;

    decide(renewal, Forgery.HANAKO, true);
    now = now.plusSeconds(2);
    assertThatThrownBy(() -> change(proof)).hasMessageContaining("its renewal sa-2 was granted");

    installation.apply(new StandingEvent.Suspended("sa-2", 1, Text.literal("a run failed")));
    assertThat(open()).containsExactly("sa-2");
    decide(renewal, Forgery.TARO, false);
    assertThat(open()).isEmpty();
    installation.board = beforeTheGrant;
    assertThat(open()).as("after Temporal has lost the grant").containsExactly("sa-2");
  }

  @Test
  void aRenewalEndsItsWholeLineAndWhatCoversTheSameStarts() {
    // As 0.6.0 has stored them, these name no predecessor.
    decide(later("sa-2", ValueBound.parse("A,B"), Optional.empty()), Forgery.HANAKO, true);
    decide(later("sa-3", ValueBound.parse("C"), Optional.empty()), Forgery.HANAKO, true);
    assertThat(open()).containsExactly("sa-2", "sa-3");

    var _ = later("sa-4", ValueBound.parse("D"), Optional.of("sa-2"));
    decide(later("sa-5", ValueBound.parse("E"), Optional.of("sa-2")), Forgery.HANAKO, true);
    assertThat(open()).containsExactly("sa-3", "sa-5");

    StandingRecord revoked = later("sa-6", ValueBound.parse("C,F"), Optional.empty());
    decide(revoked, Forgery.HANAKO, true);
    decide(revoked, Forgery.TARO, false);
    assertThat(open()).containsExactly("sa-5");
  }

  @Test
  void anOutageWhileAUseIsCountedIsRetriedInsteadOfAsking() {
    installation.unreachable = true;
    assertThatThrownBy(() -> claim(false)).hasMessageContaining("no answer");

    installation.unreachable = false;
    assertThat(claim(false).proof()).isPresent();
  }

  @Test
  void aCauseThatIsNotConfirmedMakesTheRunAsk() {
    Text doubt = Text.of("standing.outside.unconfirmed", "Deployment/api");

    StandingClaim.Verdict verdict = claim(false, Optional.of(doubt));

    assertThat(verdict.proof()).isEmpty();
    assertThat(verdict.why().getFirst().english()).contains(doubt.english());
  }

  private StandingClaim.Verdict claim(boolean attended) {
    return claim(attended, Optional.empty());
  }

  private StandingClaim.Verdict claim(boolean attended, Optional<Text> doubt) {
    return check.claim(
        new StandingClaim(
            run.call(Optional.empty()).run(),
            new GateRequest("node-replace", "act", Risk.DISRUPTIVE, Forgery.TARGET, List.of()),
            run.question().digest(),
            List.of(),
            attended,
            doubt,
            List.of()));
  }

  private ActionCall call(StandingProof proof) {
    return run.call(
        Optional.of(
            new GateProof(
                run.question(),
                false,
                run.inclusionProof(false),
                run.deferred,
                List.of(),
                Optional.of(proof))));
  }

  private List<String> change(StandingProof proof) {
    return trust.checkChange(call(proof), run.contract(), run.caller()).approvers();
  }

  private StandingProof proofWith(Signed<GrantRecord> grant) {
    return new StandingProof(Forgery.KEYS.signer().sign(request), List.of(grant));
  }

  @Test
  void resolvedInputsLossesAndObjectsAreBounded() {
    StandingProof proof = claim(false).proof().orElseThrow();
    assertThat(change(proof)).containsExactly("hanako");

    run.facts.put("localDataLost", List.of("shop/cache-0"));
    assertThatThrownBy(() -> change(proof)).hasMessageContaining("local data");
    run.facts.remove("localDataLost");
    run.input.put("node", "ip-10-0-1-99");
    assertThatThrownBy(() -> change(proof)).hasMessageContaining("The value of node");
    run.input.put("node", "ip-10-0-1-18");
    assertThatThrownBy(() -> change(proof)).hasMessageContaining("2 objects");
  }

  @Test
  void thePreviewInTheCallIsJudgedWhateverTheClaimHasSaid() {
    run.deferred.put("preview", "${steps.plan}");
    StandingProof proof = claim(false).proof().orElseThrow();
    GateRequest gate =
        new GateRequest("node-replace", "act", Risk.DISRUPTIVE, Forgery.TARGET, List.of());
    Function<Object, List<String>> applying =
        preview -> {
          run.input.put("preview", preview);
          return check.check(call(proof), run.contractOf("script.run"), gate, run.caller());
        };

    assertThat(applying.apply(SamplePreview.with(Map.of()))).containsExactly("hanako");
    assertThatThrownBy(() -> applying.apply(SamplePreview.destroying("db")))
        .hasMessageContaining("destroys or replaces");
    assertThatThrownBy(() -> applying.apply(SamplePreview.with(Map.of("changed", 1))))
        .hasMessageContaining("2 objects");
  }

  @Test
  void anObjectThatTemporalHasLostSuspendsItBeforeAnotherIsChanged() {
    StandingProof proof = claim(false).proof().orElseThrow();
    StandingBoard beforeTheChange = installation.board;
    assertThat(change(proof)).isNotEmpty();
    now = now.plusSeconds(2);
    assertThat(change(proof)).as("the same object again").isNotEmpty();

    installation.board = beforeTheChange;
    run.input.put("node", "ip-10-0-1-18");

    assertThatThrownBy(() -> change(proof)).hasMessageContainingAll("suspended", "restored");
  }

  @Test
  void aProofCountsOnlyWithGenuineGrantsAndACountedUse() {
    assertThat(claim(true).proof()).isEmpty();
    assertThatThrownBy(() -> change(proofWith(decision(Forgery.HANAKO, true, Forgery.KEYS))))
        .hasMessageContaining("current uses");

    assertThat(claim(false).proof()).isPresent();
    assertThatThrownBy(() -> change(proofWith(decision(Forgery.REQUESTER, true, Forgery.KEYS))))
        .hasMessageContaining("no valid grant");
    assertThatThrownBy(
            () -> change(proofWith(decision(Forgery.HANAKO, true, SigningKeys.make("starter-1")))))
        .isInstanceOfSatisfying(
            RunbookException.class,
            e -> assertThat(e.error()).isEqualTo(RunbookError.SIGNATURE_REFUSED));
  }

  @Test
  void aRevocationStopsAChangeThatIsAlreadyBeingPrepared() {
    StandingProof proof = claim(false).proof().orElseThrow();
    assertThat(change(proof)).isNotEmpty();

    installation.apply(new StandingEvent.Decided(decision(Forgery.TARO, false, Forgery.KEYS)));
    now = now.plusSeconds(2);

    assertThatThrownBy(() -> trust.checkBeforeSending(call(proof)))
        .hasMessageContaining("revoked by taro");
  }

  @Test
  void itLapsesWithItsGrantorsRightAndIsSuspendedByAFailoverAfterTheGrant() {
    installation.setBack = now.minusSeconds(1);
    run.members.put("hanako", Optional.empty());
    assertThat(claim(false).why().getFirst().english()).contains("lapsed");

    run.members.clear();
    installation.setBack = now.plusSeconds(1);
    assertThat(claim(false).why().getFirst().english()).contains("suspended");
  }

  @Test
  void aRunFromBeforeProofsWereRequiredAsks() {
    installation.protectedFrom = now.plusSeconds(1);

    assertThat(claim(false).proof()).isEmpty();
  }

  @Test
  void aRevocationThatTemporalHasLostStillCounts() {
    SignedEntries.sent(decision(Forgery.TARO, false, Forgery.KEYS), Forgery.KEYS.verifier())
        .ifPresent(journal::append);

    assertThat(claim(false).why().getFirst().english()).contains("It was revoked");
  }

  @Test
  void aUseCoversOnlyItsOwnRequestAndItsOwnTerms() {
    StandingProof proof = claim(false).proof().orElseThrow();
    assertThatThrownBy(() -> change(new StandingProof(proof.request(), List.of())))
        .hasMessageContaining("no valid grant");

    StandingRecord other =
        new StandingRecord(
            request.id(), request.terms(), Forgery.REQUESTER, "other", now, Optional.empty());
    assertThatThrownBy(() ->
            change(
                new StandingProof(
                    Forgery.KEYS.signer().sign(other),
                    List.of(decision(other, Forgery.HANAKO, true, Forgery.KEYS)))))
        .hasMessageContaining("current uses");

    run.deferred.put("more", "${params.more}");
    assertThatThrownBy(() -> change(proof)).hasMessageContaining("current uses");
  }

  @Test
  void aGrantAfterASuspensionDoesNotReviveAnEarlierUse() {
    StandingProof proof = claim(false).proof().orElseThrow();
    assertThat(change(proof)).as("its object is counted, and needs no second count").isNotEmpty();

    installation.apply(new StandingEvent.Suspended(request.id(), 1, Text.literal("a run failed")));
    GrantRecord grant =
        new GrantRecord(request.id(), request.digest(), 2, true, Forgery.HANAKO, "", now);
    installation.apply(new StandingEvent.Decided(Forgery.KEYS.signer().sign(grant)));
    now = now.plusSeconds(2);

    assertThatThrownBy(() -> change(proof)).hasMessageContaining("current uses");
    assertThat(claim(false).proof()).isEmpty();
  }

  @Test
  void aRunKeepsToTheApprovalThatItHasBegunWith() {
    assertThat(claim(false).proof()).isPresent();

    decide(later("sa-2", new ValueBound.Anything(), Optional.of("sa-1")), Forgery.HANAKO, true);

    assertThat(claim(false).proof()).as("or its count of objects would begin anew").isEmpty();
  }

  @Test
  void aReadingDoesNotOutliveTheApproval() {
    StandingProof proof = claim(false).proof().orElseThrow();
    now = request.terms().until().minusSeconds(1);
    trust.checkBeforeSending(call(proof));

    now = request.terms().until();

    assertThatThrownBy(() -> trust.checkBeforeSending(call(proof))).hasMessageContaining("expired");
  }

  @Test
  void aRunThatWasTerminatedSuspendsIt() {
    installation.apply(
        new StandingEvent.Used(request.id(), 1, new RootRun("gone", "1"), "gone", "", List.of()));

    assertThat(claim(false).why().getFirst().english()).contains("suspended", "the run gone");
  }

  @Test
  void aChildAsksOnceAResponderHasAnsweredAFormOfItsParent() {
    run.runbook = Forgery.CHILD;
    run.start =
        new StartRecord(
            Forgery.RUN + ":act",
            Forgery.CHILD.digest(),
            new TreeMap<>(),
            Forgery.TARGET,
            SCHEDULE,
            Mode.EXECUTE,
            "",
            Optional.empty(),
            now);
    run.signed = Signed.unsigned(run.start);
    run.put(run.beginning(Optional.of(new ExecutionStart.Parent(Forgery.RUN, "run-1"))));
    run.orders.put(
        Forgery.RUN + " run-1 " + run.start.workflowId(),
        new ChildOrder("drain-only", Json.digest(run.start)));

    installation.everyRun = Optional.of(runningAfter(GivenAnswer.APPROVE));
    assertThat(claim(false).proof()).isPresent();
    installation.everyRun = Optional.of(runningAfter(GivenAnswer.ANSWER));
    assertThat(claim(false).why())
        .map(Text::english)
        .anyMatch(it -> it.contains("a person was asked"));
  }

  private RunView runningAfter(String answer) {
    return new RunView(
        Forgery.RUN,
        "node-replace",
        "",
        Forgery.TARGET,
        new StartDetails(
            "run-1",
            "",
            SCHEDULE,
            Mode.EXECUTE,
            "",
            new TreeMap<>(),
            Optional.empty(),
            now,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty()),
        new RunProgress(RunState.RUNNING, Optional.empty(), Text.EMPTY, Text.EMPTY, List.of()),
        OpenItems.NONE,
        List.of(),
        List.of(),
        List.of(new GivenAnswer("pick", 1, answer, "taro", now, "", new TreeMap<>(), true)),
        new RunResults(
            List.of(),
            List.of(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of()));
  }

  private static final class KeptIds implements Journal {
    private final NavigableSet<String> ids = new TreeSet<>();

    @Override
    public void append(List<JournalEntry> entries) {
      entries.forEach(entry -> ids.add(entry.id()));
    }

    @Override
    public CompletableFuture<Void> report(JournalEntry entry) {
      append(entry);
      return CompletableFuture.allOf();
    }

    @Override
    public Set<String> recentIds(String prefix) {
      return ids.subSet(prefix, prefix + Character.MAX_VALUE);
    }
  }

  private final class Installation implements StandingRegistry, StandingSettings {
    final GatePolicy oneOfSre =
        new GatePolicy(List.of(List.of("@sre")), Duration.ofHours(1), Duration.ofHours(1));
    boolean unreachable;
    Instant setBack = Instant.EPOCH;
    Instant protectedFrom = Instant.EPOCH;
    Optional<RunView> everyRun = Optional.empty();
    private StandingBoard board = StandingBoard.EMPTY;

    @Override
    public StandingBoard board() {
      return board;
    }

    @Override
    public StandingApproval apply(StandingEvent event) {
      if (unreachable) {
        throw new RunbookException(RunbookError.TEMPORAL_UNREACHABLE, Text.literal("no answer"));
      }
      board = board.after(event, now);
      return board.find(event.id()).orElseThrow();
    }

    @Override
    public Optional<Instant> setBackAt() {
      return Optional.of(setBack);
    }

    @Override
    public Optional<RunView> view(String id) {
      return everyRun;
    }

    @Override
    public Optional<StandingRule> rule(String runbook, String target) {
      return Optional.of(
          new StandingRule(List.of(runbook), List.of(target), Risk.DISRUPTIVE, Duration.ofDays(1)));
    }

    @Override
    public Optional<Instant> protectedFrom() {
      return Optional.of(protectedFrom);
    }

    @Override
    public GatePolicy policy(String runbook, String target, StandingTerms.GateKind gate) {
      return oneOfSre;
    }

    @Override
    public Optional<Person> grantor(Person signed, Instant at, StandingTerms terms) {
      return run.members.getOrDefault(signed.name(), Optional.of(signed));
    }

    @Override
    public Optional<String> valueOf(BoundPart part) {
      return Optional.empty();
    }

    @Override
    public Optional<String> binding(String name) {
      return Optional.empty();
    }
  }
}
