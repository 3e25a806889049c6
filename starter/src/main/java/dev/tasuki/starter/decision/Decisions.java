package dev.tasuki.starter.decision;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.script.PreviewFacts;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.ReviewRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.ReviewRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.run.Absences;
import dev.tasuki.starter.run.FilledIn;
import dev.tasuki.starter.run.RunOccasions;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.restore.RestoreWatch;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.review.ReviewWorkflow;
import dev.tasuki.workflows.run.RunOperations;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Forwards users' decisions to a run, which validates them. This class handles only what the run
 * cannot: expanding digest prefixes, checking bounds and auditing refusals.
 */
public final class Decisions {
  private static final String SHA256 = "sha256:";
  private static final Pattern WHOLE = Pattern.compile("[0-9a-f]{64}");
  private static final Pattern PREFIX = Pattern.compile("[0-9a-f]{8,63}");
  private static final Pattern CLICK = Pattern.compile("[!-~]{1,200}");
  private static final int REASON = 1_000;
  private static final int CONFIRMATION = 255;

  private final TemporalRuns temporal;
  private final RunOccasions occasions;
  private final Absences absences;
  private final RestoreWatch restore;
  private final Signer signer;
  private final Allowances allowances;
  private final Audit audit;
  private final Clock clock;
  private final Supplier<Catalogue> catalogue;

  public Decisions(
      TemporalRuns temporal,
      RunOccasions occasions,
      Absences absences,
      RestoreWatch restore,
      Signer signer,
      Allowances allowances,
      Audit audit,
      Clock clock,
      Supplier<Catalogue> catalogue) {
    this.temporal = temporal;
    this.occasions = occasions;
    this.absences = absences;
    this.restore = restore;
    this.signer = signer;
    this.allowances = allowances;
    this.audit = audit;
    this.clock = clock;
    this.catalogue = catalogue;
  }

  /**
   * Answers an open gate.
   *
   * @param run whole id
   * @throws RunbookException the run's refusal, with the differing lines behind the first one; what
   *     no worker confirms in time is left for the next one, and the answer says so
   */
  public Answer decide(Person person, String run, DecisionRequest request) {
    try {
      return send(person, run, request);
    } catch (RunbookException e) {
      audit.refused("decision", person.name(), run + " " + request.gate(), e);
      throw e;
    }
  }

  /**
   * Orders a way on for a held step, or an abort.
   *
   * @param run whole id
   * @throws RunbookException as {@link #decide}
   */
  public Answer command(Person person, String run, CommandRequest request) {
    try {
      checkClick(request.clickId());
      var _ = ParameterValues.secretsIn(request.fields(), List.of()).valid();
      if (request.step().isEmpty() && request.wayOn() != WayOn.ABORT) {
        throw new RunbookException(
            RunbookError.USAGE_WRONG, Text.of("decision.needs-step", request.wayOn().word()));
      }
      TemporalRuns.Known known = temporal.known(person, run);
      if (request.wayOn().isForApprovers()) {
        // The run takes this only from approvers, who need not be able to start it.
        allowances.check(
            person, Verb.COMMAND, known.runbook(), known.target(), known.environment());
      } else {
        allowances.checkCommand(
            person, known.runbook(), known.target(), known.environment(), known.mode().orElse(""));
      }
      // Whoever is away in a drill may still stop a run.
      String firstRunId =
          (request.wayOn() == WayOn.ABORT ? known : present(person, known)).firstRunId();
      CommandRecord record =
          new CommandRecord(
              run,
              firstRunId,
              request.step(),
              request.revision(),
              request.wayOn(),
              request.undo(),
              person,
              reason(request.reason()),
              request.clickId(),
              clock.instant().truncatedTo(ChronoUnit.MILLIS),
              FilledIn.of(
                  request,
                  catalogue.get(),
                  () -> temporal.view(run, Optional.of(ItemSelection.of(request.step())))),
              request.proof().strip());
      return temporal.update(run, RunOperations.COMMAND, request.clickId(), signer.sign(record));
    } catch (RunbookException e) {
      audit.refused("command", person.name(), run + " " + request.step(), e);
      throw e;
    }
  }

  /**
   * Answers an open form.
   *
   * @param run whole id
   * @throws RunbookException as {@link #decide}
   */
  public Answer answer(Person person, String run, AnswerRequest request) {
    try {
      checkClick(request.clickId());
      var _ = ParameterValues.secretsIn(request.fields(), List.of()).valid();
      String firstRunId = present(person, allowed(person, Verb.COMMAND, run)).firstRunId();
      AnswerRecord record =
          new AnswerRecord(
              run,
              firstRunId,
              request.step(),
              request.revision(),
              request.fields(),
              request.ticked(),
              person,
              request.clickId(),
              clock.instant().truncatedTo(ChronoUnit.MILLIS));
      return temporal.update(run, RunOperations.ANSWER, request.clickId(), signer.sign(record));
    } catch (RunbookException e) {
      audit.refused("answer", person.name(), run + " " + request.step(), e);
      throw e;
    }
  }

  /**
   * Reviews what was passed by break-glass.
   *
   * @param run whole id
   * @throws RunbookException {@code RUN_UNKNOWN} where nothing of it waits for a review; otherwise
   *     as {@link #decide}
   */
  public Answer review(Person person, String run, ReviewRequest request) {
    try {
      checkClick(request.clickId());
      var _ = temporal.known(person, run);
      ReviewRecord record =
          new ReviewRecord(
              run,
              person,
              reason(request.note()),
              request.clickId(),
              clock.instant().truncatedTo(ChronoUnit.MILLIS));
      return temporal.update(
          ReviewWorkflow.idOf(run), ReviewWorkflow.REVIEW, request.clickId(), signer.sign(record));
    } catch (RunbookException e) {
      audit.refused("review", person.name(), run, e);
      throw e;
    }
  }

  /**
   * What is to be reviewed of a run, or was.
   *
   * @throws RunbookException {@code RUN_UNKNOWN} where nothing was passed by break-glass
   */
  public ReviewView toReview(String run) {
    return temporal.review(run);
  }

  private Answer send(Person person, String run, DecisionRequest request) {
    checkClick(request.clickId());
    TemporalRuns.Known known = present(person, allowed(person, Verb.DECIDE, run));
    String digest = wholeDigest(person, run, request);
    DecisionRecord record =
        new DecisionRecord(
            run,
            known.firstRunId(),
            request.gate(),
            request.revision(),
            digest,
            occasions.deciding(person, known.incident()),
            request.verdict(),
            reason(request.reason()),
            request.clickId(),
            clock.instant().truncatedTo(ChronoUnit.MILLIS),
            Bounded.line(request.confirmation().orElse(""), CONFIRMATION),
            request.breakGlass());
    if (request.verdict() == Verdict.APPROVE) {
      restore.checkNotDenied(record);
    }
    Signed<DecisionRecord> signed = signer.sign(record);
    try {
      return temporal.update(run, RunOperations.DECIDE, request.clickId(), signed);
    } catch (RunbookException e) {
      if (e.error() != RunbookError.NO_WORKER) {
        throw e;
      }
      // Temporal keeps a signal until a worker comes; the click id counts once on either way.
      temporal.signal(run, RunOperations.DECIDE_LATER, signed);
      return new Answer(true, Text.of("decision.queued"));
    }
  }

  private TemporalRuns.Known allowed(Person person, Verb verb, String run) {
    TemporalRuns.Known known = temporal.known(person, run);
    allowances.check(person, verb, known.runbook(), known.target(), known.environment());
    return known;
  }

  private TemporalRuns.Known present(Person person, TemporalRuns.Known run) {
    run.incident().ifPresent(incident -> absences.check(person, incident, run.target()));
    return run;
  }

  private String wholeDigest(Person person, String run, DecisionRequest request) {
    String hex = bare(request.digest());
    if (request.revision() >= 1 && WHOLE.matcher(hex).matches()) {
      return SHA256 + hex;
    }
    RunView view = temporal.folded(run);
    // What follows shows the open approval request.
    allowances.checkView(person, view.runbook(), view.target());
    Optional<OpenApproval> open =
        view.open().approvals().stream().filter(q -> q.gate().equals(request.gate())).findFirst();
    if (open.isEmpty()) {
      throw new RunbookException(
          RunbookError.QUESTION_CLOSED,
          Text.of("decision.no-request", Bounded.line(request.gate(), 200), others(view)));
    }
    OpenApproval approval = open.get();
    if (request.revision() < 1 || !PREFIX.matcher(hex).matches()) {
      throw changed(Text.of("decision.no-digest"), approval);
    }
    if (!bare(approval.digest()).startsWith(hex)) {
      throw changed(Text.of("decision.other-digest", hex), approval);
    }
    return approval.digest();
  }

  private static RunbookException changed(Text what, OpenApproval open) {
    List<Text> lines = new ArrayList<>(List.of(what));
    lines.add(Text.of("decision.open-revision", open.revision(), open.digest()));
    lines.add(Text.of("request.asks", Bounded.line(open.ask(), 300)));
    lines.addAll(
        ShortList.ofTexts(
            open.steps().stream().map(Decisions::line).map(Text::literal).toList(), 20));
    ShortList.ofTexts(open.differenceTexts(), 20)
        .forEach(line -> lines.add(line.oneLine().cut(300)));
    return new RunbookException(RunbookError.QUESTION_CHANGED, Text.join("\n- ", lines));
  }

  private static String line(CoveredStep step) {
    Map<String, Object> input = new TreeMap<>(step.input());
    PreviewFacts.of(step.action(), input)
        .ifPresent(it -> input.put(RunScript.PREVIEW, it.inWords().english()));
    return step.path() + ": " + step.action() + " " + Bounded.line(input.toString(), 300);
  }

  private static Text others(RunView view) {
    List<String> gates = view.open().approvals().stream().map(OpenApproval::gate).toList();
    return gates.isEmpty()
        ? Text.of("decision.nothing-open", Bounded.line(view.progress().nowText(), 200))
        : Text.of("decision.open-requests", Bounded.line(String.join(", ", gates), 300));
  }

  private static String bare(String digest) {
    String text = digest.strip().toLowerCase(Locale.ROOT);
    return text.startsWith(SHA256) ? text.substring(SHA256.length()) : text;
  }

  public static String reason(String text) {
    if (text.length() > REASON) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("decision.reason-too-long", text.length(), REASON));
    }
    return text.strip();
  }

  /**
   * Checks the id by which something that is sent twice counts once.
   *
   * @throws RunbookException {@code USAGE_WRONG}
   */
  public static void checkClick(String clickId) {
    if (!CLICK.matcher(clickId).matches()) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG,
          Text.of("decision.invalid-click-id", Bounded.line(clickId, 60)));
    }
  }
}
