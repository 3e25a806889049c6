package dev.tasuki.starter.run.listing;

import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.namespace.IncidentClient;
import dev.tasuki.workflows.run.RunAttributes;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.memo.RunLine;
import dev.tasuki.workflows.run.memo.RunMemo;
import dev.tasuki.workflows.run.memo.Waiting;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.common.SearchAttributeKey;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A run as Temporal knows it without any worker: by its memo, its tags, or the attributes of the
 * first release. Whoever writes to the namespace may have written them.
 */
public record ListedRun(WorkflowExecutionMetadata run) {
  private static final Logger LOG = LoggerFactory.getLogger(ListedRun.class);

  public String id() {
    return run.getExecution().getWorkflowId();
  }

  public Optional<String> mode() {
    return said(RunMemo.MODE, RunAttributes.MODE);
  }

  public Optional<String> environment() {
    return said(RunMemo.ENVIRONMENT, RunAttributes.ENVIRONMENT);
  }

  public boolean visibleTo(Person person, Allowances allowances) {
    return knownTo(person)
        && allowances.mayView(
            person,
            run.getWorkflowType(),
            target(),
            environment().orElseGet(Target.none()::environment));
  }

  public String restrictedTo() {
    return IncidentClient.restrictedTo(run);
  }

  /** False for a restricted run and a person outside its group. */
  boolean knownTo(Person person) {
    String only = restrictedTo();
    // What works for a restricted run has its id within its own, and may not know the group.
    return only.isEmpty() ? !RestrictedIds.areIn(id()) : person.groups().contains(only);
  }

  public Optional<String> incident() {
    return memo(RunMemo.INCIDENT);
  }

  /** What it is about; empty for a run of an earlier release. */
  public String subject() {
    return memo(RunMemo.SUBJECT).orElse("");
  }

  /** The diagnosis whose fix it is. */
  public Optional<String> fixOf() {
    return memo(RunMemo.FIX_OF);
  }

  /** Whether the triage of an incident has started it. */
  public boolean isOfTriage() {
    return memo(RunMemo.TRIAGE).isPresent();
  }

  /** The digest of the identity of its alert. */
  public Optional<String> alert() {
    return memo(RunMemo.ALERT);
  }

  /** When its alert began, or else the run itself. */
  public Instant since() {
    return memo(RunMemo.ALERT_SINCE).flatMap(ListedRun::instant).orElseGet(this::started);
  }

  /** The temporary measure that the run is there to end. */
  public Optional<String> temporary() {
    return memo(RunMemo.TEMPORARY);
  }

  /** The group that answers for the temporary measure; empty for other runs. */
  String owner() {
    return memo(RunMemo.OWNER).orElse("");
  }

  public String target() {
    return said(RunMemo.TARGET, RunAttributes.TARGET).orElse("");
  }

  public String requester() {
    return said(RunMemo.REQUESTER, RunAttributes.REQUESTER).orElse("");
  }

  /** As {@link RunSummary#accountable}. */
  String accountable() {
    return memo(RunMemo.OPENER).orElseGet(this::requester);
  }

  /** Whether the memo names this person as its requester, its opener or its agent. */
  boolean names(String person) {
    return requester().equals(person)
        || accountable().equals(person)
        || memo(RunMemo.AGENT).filter(person::equals).isPresent();
  }

  /** Whether it is an alert's fix from release 0.4.0, whose opener only its history has. */
  boolean lacksOpener() {
    return fixOf().isPresent() && accountable().startsWith(CrossReferences.ALERT);
  }

  /** Whether an episode of this alert started it that had begun by then. */
  public boolean answers(String identity, Instant then) {
    return memo(RunMemo.ALERT).filter(Json.digestOfText(identity)::equals).isPresent()
        && memo(RunMemo.ALERT_SINCE)
            .flatMap(ListedRun::instant)
            .filter(since -> !since.isAfter(then))
            .isPresent();
  }

  /** As in {@link RunSummary}. */
  public Optional<String> caveat() {
    return memo(RunMemo.CAVEAT)
        .or(() -> tag(RunMemo.CAVEAT + ":"))
        .filter(List.of(RunState.INCOMPLETE, RunState.CHECK_FAILED)::contains);
  }

  public RunSummary summary() {
    return summary(Optional.empty());
  }

  /**
   * One line for users.
   *
   * @param lock that it waits for
   */
  RunSummary summary(Optional<String> lock) {
    String state = state();
    Optional<Boolean> verified =
        memo(RunMemo.VERIFIED).or(() -> tag(RunMemo.VERIFIED + ":")).map(Boolean::valueOf);
    Optional<RunSummary.WaitsFor> waitsFor =
        lock.map(_ -> RunSummary.WaitsFor.LOCK).or(() -> waitsFor(state));
    return new RunSummary(
        id(),
        run.getWorkflowType(),
        target(),
        state,
        mode().orElse(""),
        requester(),
        started(),
        Optional.ofNullable(run.getCloseTime()),
        lock.map(key -> "waits for the lock " + RunLock.shown(key))
            .or(() ->
                waitsFor
                    .filter(RunSummary.WaitsFor.OTHER::equals)
                    .map(_ -> "waits for a time, a condition or an answer"))
            .orElseGet(() -> now(RunState.shown(state, verified, caveat()))),
        waitsFor,
        lock,
        verified,
        memo(RunMemo.OPENER),
        caveat());
  }

  /** Whether it waits, and nothing says that it is for users. */
  boolean waitsForOther() {
    return waitsFor(state()).filter(RunSummary.WaitsFor.OTHER::equals).isPresent();
  }

  /**
   * Temporal stores no empty list in a memo. A missing list means that no user is being asked, or
   * that an earlier release started the run.
   */
  private Optional<RunSummary.WaitsFor> waitsFor(String state) {
    if (state.equals(RunState.HELD.word())) {
      return Optional.of(RunSummary.WaitsFor.PEOPLE);
    }
    if (!state.equals(RunState.WAITING.word())) {
      return Optional.empty();
    }
    boolean people =
        waiting().stream()
            .flatMap(List::stream)
            .anyMatch(one -> one.what() != Waiting.What.MESSAGE);
    return Optional.of(people ? RunSummary.WaitsFor.PEOPLE : RunSummary.WaitsFor.OTHER);
  }

  /** What users have to do, while it waits or is held. */
  public List<Waiting> waits() {
    return asWaiting().open();
  }

  /** As one that waits or is held, with what users have to do. */
  WaitingRun asWaiting() {
    return new WaitingRun(
        run.getWorkflowType(),
        target(),
        state().equals(RunState.HELD.word()),
        started(),
        waiting());
  }

  private Optional<List<Waiting>> waiting() {
    return memo(RunMemo.WAITING, Waiting[].class).map(List::of);
  }

  /** Its line for lists; absent if only a worker knows it. */
  public Optional<RunLine> line() {
    if (!List.of(RunState.WAITING.word(), RunState.HELD.word()).contains(state())) {
      return Optional.empty();
    }
    return memo(RunMemo.LINE, RunLine.class);
  }

  /** A run that Temporal ended is over, whatever it last said of itself. */
  public String state() {
    String said = said(RunMemo.STATE, RunAttributes.RUN_STATE).orElse(RunState.RUNNING.word());
    return switch (run.getStatus()) {
      case WORKFLOW_EXECUTION_STATUS_TERMINATED -> RunState.TERMINATED.word();
      case WORKFLOW_EXECUTION_STATUS_TIMED_OUT -> RunState.TIMED_OUT.word();
      case WORKFLOW_EXECUTION_STATUS_CANCELED -> over(said, RunState.ABORTED);
      case WORKFLOW_EXECUTION_STATUS_FAILED -> over(said, RunState.FAILED);
      case WORKFLOW_EXECUTION_STATUS_COMPLETED -> over(said, RunState.DONE);
      default -> said;
    };
  }

  /** Of a run that Temporal has closed. */
  public RunState closedAs() {
    String word = state();
    return Arrays.stream(RunState.values())
        .filter(state -> state.ended() && state.word().equals(word))
        .findFirst()
        .orElseThrow();
  }

  private static String over(String said, RunState otherwise) {
    return Arrays.stream(RunState.values()).anyMatch(s -> s.word().equals(said) && s.ended())
        ? said
        : otherwise.word();
  }

  private static String now(String state) {
    return switch (state) {
      case "running" -> "works on its steps";
      case "waiting" -> "waits for an approval or for an answer to a form";
      case "held" -> "is held until a responder decides";
      case "paused" -> "is paused until a person resumes it";
      case "undoing" -> "undoes what it changed";

      default -> "is over: " + state;
    };
  }

  /** When its first execution was asked for; Temporal itself says when the last one began. */
  Instant started() {
    return memo(RunMemo.STARTED).flatMap(ListedRun::instant).orElseGet(run::getStartTime);
  }

  private static Optional<Instant> instant(String text) {
    try {
      return Optional.of(Instant.parse(text));
    } catch (DateTimeParseException e) {
      LOG.warn("\"{}\" is no time at which a run may have started", Bounded.line(text, 60));
      return Optional.empty();
    }
  }

  /** The memo names things as the tags do. */
  private Optional<String> said(String name, SearchAttributeKey<String> former) {
    return memo(name)
        .or(() -> tag(name + ":"))
        .or(() -> Optional.ofNullable(run.getTypedSearchAttributes().get(former)));
  }

  private Optional<String> memo(String name) {
    return memo(name, String.class);
  }

  private <T> Optional<T> memo(String name, Class<T> type) {
    return Memos.read(run, name, type);
  }

  private Optional<String> tag(String beginning) {
    return Optional.ofNullable(run.getTypedSearchAttributes().get(RunTags.KEY))
        .orElse(List.of())
        .stream()
        .filter(tag -> tag.startsWith(beginning))
        .map(tag -> tag.substring(beginning.length()))
        .findFirst();
  }
}
