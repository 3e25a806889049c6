package dev.tasuki.starter.incident;

import dev.tasuki.catalogue.incident.StartDiagnoses;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.WantedDiagnoses;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.Triage;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.incident.Candidates.Candidate;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.starter.run.RunOccasions;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.starter.run.RunTimeline;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts the diagnoses that a run of an incident asks for. Nobody has signed that wish, so
 * requester and target are those of the run's signed start, and the mode is always diagnose.
 */
@Singleton
public final class IncidentDiagnoses implements DiagnosesWorkflow.Steps {
  private static final int AT_ONCE = 5;
  private static final int IN_AN_INCIDENT = 20;
  private static final int PARTS_OF_A_RUN_ID = 3;
  private static final int REASON = 200;
  private static final int FACT = 1_900;

  private final RunTimeline timeline;
  private final Runbooks runbooks;
  private final ConfiguredTargets targets;
  private final RunOccasions occasions;
  private final Runs runs;
  private final TemporalIncidents incidents;
  private final Allowances allowances;
  private final Signer signer;
  private final Audit audit;
  private final Clock clock;
  private final Wording words;

  IncidentDiagnoses(
      TasukiConfiguration configuration,
      RunTimeline timeline,
      Runbooks runbooks,
      RunOccasions occasions,
      Runs runs,
      TemporalIncidents incidents,
      Allowances allowances,
      Signer signer,
      Audit audit,
      Clock clock) {
    this.timeline = timeline;
    this.runbooks = runbooks;
    this.targets = new ConfiguredTargets(configuration);
    this.occasions = occasions;
    this.runs = runs;
    this.incidents = incidents;
    this.allowances = allowances;
    this.signer = signer;
    this.audit = audit;
    this.clock = clock;
    this.words = new Wording(configuration.language(), configuration.zone());
  }

  @Override
  public void start(WantedDiagnoses wanted) {
    try {
      StartRecord asking = timeline.start(root(wanted.run()));
      IncidentView incident = incidents.view(wanted.incident());
      check(wanted, asking, incident);
      if (incident.phase().active()) {
        note(wanted, startAll(wanted, asking, incident));
      }
    } catch (RunbookException e) {
      if (e.error().category().passing()) {
        throw e;
      }
      // Without its words, which may be those of a restricted incident.
      audit.refused(
          "start",
          "temporal",
          WantedDiagnoses.TYPE,
          new RunbookException(e.error(), Text.of("diagnoses.refused")));
    }
  }

  /** Only the start of the run at the root is signed. */
  private static String root(String run) {
    return Stream.of(run.split(":", -1)).limit(PARTS_OF_A_RUN_ID).collect(Collectors.joining(":"));
  }

  private void check(WantedDiagnoses wanted, StartRecord asking, IncidentView incident) {
    if (asking.mode() != Mode.EXECUTE
        || !incident.visibleTo(asking.accountable())
        || incident.runs().stream().noneMatch(run -> run.id().equals(wanted.run()))
        || !runbooks
            .get(wanted.run().split(":", -1)[0])
            .pin()
            .actions()
            .containsKey(StartDiagnoses.CONTRACT.name())) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("diagnoses.refused"));
    }
  }

  /** Gives a line for each candidate that was not started. */
  private List<String> startAll(WantedDiagnoses wanted, StartRecord asking, IncidentView incident) {
    long before =
        incident.runs().stream().filter(run -> run.mode().equals(Mode.DIAGNOSE.word())).count();
    long room = Math.min(AT_ONCE, IN_AN_INCIDENT - before);
    List<String> left = new ArrayList<>();
    for (Candidate one :
        Candidates.of(wanted, id -> runbooks.find(id).map(StartableRunbook::definition))) {
      Optional<String> why =
          !one.lacking().isEmpty()
              ? Optional.of(words.text("incidents.diagnoses.lacking", one.lacking()))
              : room > 0
                  ? refusal(one, asking, incident)
                  : Optional.of(words.text("incidents.diagnoses.many"));
      why.ifPresent(it -> left.add(words.text("incidents.noted", one.runbook(), it)));
      room -= why.isEmpty() ? 1 : 0;
    }
    return left;
  }

  /** Starts one, or says why not. */
  private Optional<String> refusal(Candidate candidate, StartRecord asking, IncidentView incident) {
    try {
      var _ = runs.start(allowed(candidate, asking, incident));
      return Optional.empty();
    } catch (RunbookException e) {
      if (e.error().category().passing()) {
        throw e;
      }
      return Optional.of(Bounded.line(words.text("incidents.plain", e.text()), REASON));
    }
  }

  /** The same diagnosis is one run in an incident, however many alerts ask for it. */
  private RunStart allowed(Candidate candidate, StartRecord asking, IncidentView incident) {
    StartableRunbook runbook = runbooks.get(candidate.runbook());
    Person requester = asking.accountable();
    Optional<String> place =
        switch (runbook.definition().target()) {
          case CLUSTER -> Optional.of(asking.target().name());
          case ACCOUNT -> Optional.of(asking.target().account());
          case NONE -> Optional.empty();
        };
    Target target = targets.choose(runbook.definition(), place);
    allowances.check(requester, Verb.DIAGNOSE, candidate.runbook(), target);
    allowances.checkTarget(requester, target.name());
    StartRequest request =
        new StartRequest(
            candidate.runbook(),
            place,
            candidate.parameters(),
            Optional.of(Mode.DIAGNOSE.word()),
            Optional.empty(),
            Optional.empty(),
            Optional.of(incident.id()),
            Optional.empty());
    Triage triage =
        new Triage(asking.workflowId(), Candidates.shortened(candidate, runbook.definition()));
    return new RunStart(
        runbook,
        target,
        candidate.parameters(),
        requester,
        Mode.DIAGNOSE,
        Bounded.line(incident.id() + ": " + incident.opening().title(), REASON),
        Optional.empty(),
        List.of("incident", incident.id(), Json.write(candidate), target.name()),
        "",
        occasions.of(requester, request, target).map(it -> it.startedBy(triage)));
  }

  private void note(WantedDiagnoses wanted, List<String> left) {
    if (!left.isEmpty()) {
      String text =
          Bounded.line(words.text("incidents.diagnoses.left", String.join("; ", left)), FACT);
      var _ =
          incidents.order(
              signer.sign(
                  new IncidentRecord(
                      wanted.incident(),
                      new IncidentCommand.Fact(text, Optional.empty()),
                      IncidentRecord.ofRun(wanted.run()),
                      Json.digest(wanted),
                      clock.instant().truncatedTo(ChronoUnit.MILLIS))));
    }
  }
}
