package dev.tasuki.starter.run;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.api.Links;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.telemetry.LogFields;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.ChatNotes;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.plan.PlannedGates;
import dev.tasuki.starter.plan.Plans;
import dev.tasuki.starter.ring.RingRunbook;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.starter.run.listing.RunIndex;
import dev.tasuki.starter.run.listing.SearchableNamespace;
import dev.tasuki.starter.run.restore.RestoreWatch;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.RunAttributes;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.slack.FinalUpdateWorkflow;
import io.temporal.common.SearchAttributes;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Starts, finds, lists and shows runs. */
public final class Runs {
  private static final Logger LOG = LoggerFactory.getLogger(Runs.class);

  private final StartRequests requests;
  private final PlannedGates gates;
  private final TemporalRuns temporal;
  private final SearchableNamespace namespace;
  private final RunIndex index;
  private final LostRuns lost;
  private final RestoreWatch restore;
  private final Journal journal;
  private final RunLinks links;
  private final RunOccasions occasions;
  private final Signer signer;
  private final Allowances allowances;
  private final Audit audit;
  private final Clock clock;
  private final boolean announce;
  private final Locale language;

  private final RunViewers viewers;

  public Runs(
      Runbooks runbooks,
      ConfiguredTargets targets,
      PlannedGates gates,
      TemporalRuns temporal,
      SearchableNamespace namespace,
      RunIndex index,
      LostRuns lost,
      RestoreWatch restore,
      Journal journal,
      RunLinks links,
      RunOccasions occasions,
      Signer signer,
      Allowances allowances,
      Audit audit,
      Clock clock,
      boolean announce,
      Locale language) {
    this.requests = new StartRequests(runbooks, targets, occasions, allowances);
    this.gates = gates;
    this.temporal = temporal;
    this.namespace = namespace;
    this.index = index;
    this.lost = lost;
    this.restore = restore;
    this.journal = journal;
    this.links = links;
    this.occasions = occasions;
    this.signer = signer;
    this.allowances = allowances;
    this.audit = audit;
    this.clock = clock;
    this.announce = announce;
    this.language = language;
    this.viewers = new RunViewers(temporal, targets, allowances, audit);
  }

  /**
   * Starts what a person asks for.
   *
   * @param requestId the caller's own id of this request; sent again by the same person, it is the
   *     same run. Without one every request is a run of its own
   * @throws RunbookException {@code RUNBOOK_UNKNOWN}, {@code PARAMETER_INVALID}, {@code
   *     USAGE_WRONG}, {@code NOT_ALLOWED}, {@code TEMPORAL_UNREACHABLE}
   */
  public StartAnswer start(Person person, StartRequest request, Optional<String> requestId) {
    try {
      RunStart start = allowed(person, request, requestId);
      StartAnswer answer = start(start);
      return new StartAnswer(
          answer.id(),
          answer.joined(),
          answer.links(),
          index.openBeside(answer.id(), start.target().name(), visibleTo(person)),
          journalOutage());
    } catch (RunbookException e) {
      // By this the log leaves out the start of a run in a restricted incident.
      try (var _ = MDC.putCloseable("incident", Bounded.line(request.incident().orElse(""), 100))) {
        audit.refused("start", person.name(), request.runbook(), e);
      }
      throw e;
    }
  }

  /**
   * Starts a run of a drill that only one group knows of.
   *
   * @throws RunbookException as {@link #start(Person, StartRequest, Optional)}
   */
  public StartAnswer startHidden(
      Person person, StartRequest request, String requestId, String group) {
    Occasion hidden = new Occasion("", true, Optional.of(group), Optional.empty());
    return start(allowed(person, request, Optional.of(requestId)).on(Optional.of(hidden)));
  }

  /**
   * What a start would do; nothing is started.
   *
   * @throws RunbookException as {@link #start(Person, StartRequest, Optional)}
   */
  public PlanAnswer plan(Person person, StartRequest request) {
    RunStart start = allowed(person, request, Optional.empty());
    return Plans.of(
        start.runbook().pin(),
        start.runbook() instanceof RingRunbook ring ? ring.each().pin() : start.runbook().pin(),
        start.target(),
        start.runbook().parameters(start.parameters()),
        (runbook, shown) ->
            gates.of(
                runbook,
                start.target(),
                person.name(),
                start.occasion().flatMap(Occasion::severity),
                shown),
        index.openBeside("", start.target().name(), visibleTo(person)),
        gates.language());
  }

  /**
   * Starts a run, or joins the one of the same cause, whether that is open or closed. A start whose
   * answer got lost may be repeated. One whose run Temporal has lost gets another id.
   *
   * @throws RunbookException {@code PARAMETER_INVALID}, {@code TEMPORAL_UNREACHABLE}
   */
  public StartAnswer start(RunStart wanted) {
    RunStart start = lost.current(wanted);
    RunbookDefinition definition = start.runbook().definition();
    SortedMap<String, Object> parameters = start.runbook().parameters(start.parameters());
    PinnedRunbook pinned = start.runbook().pin();
    StartRecord record =
        new StartRecord(
            start.id(),
            pinned.digest(),
            parameters,
            start.target(),
            start.requester(),
            start.mode(),
            start.reason(),
            start.alert(),
            clock.instant().truncatedTo(ChronoUnit.MILLIS),
            start.runbook().origin(),
            start.occasion());
    Signed<StartRecord> signed = signer.sign(record);
    TemporalRuns.Begun started =
        namespace.ask(
            found -> {
              Optional<RunTags> tags =
                  SearchableNamespace.tags(found, definition, record, start.severity());
              SearchAttributes attributes =
                  tags.map(of -> of.attributes(RunState.RUNNING))
                      .orElseGet(() -> RunAttributes.of(definition, record, start.severity()));
              return temporal.start(
                  definition.id(),
                  RunOptions.of(definition, record, attributes, language),
                  new RunInput(signed, pinned, announce && !start.quiet(), tags));
            });
    if (started.fresh()) {
      try (LogFields _ = LogFields.ofRun(start.id(), definition.id(), start.target())) {
        LOG.info("{} was started by {}", start.id(), start.accountable().name());
      }
    }
    return new StartAnswer(
        record.workflowId(),
        !started.fresh(),
        links.of(record.workflowId(), started.execution()),
        List.of());
  }

  /** As {@link #start(RunStart)}; the run joins the open incident of its target and service. */
  public StartAnswer startForAlert(RunStart start, String service) {
    return start(
        start.occasion().isPresent()
            ? start
            : start.on(occasions.ofAlert(start.target(), service)));
  }

  /**
   * The id of the run that a person means.
   *
   * @param idOrPrefix a whole id, or the beginning of its last part, if only one run's begins so
   * @throws RunbookException {@code RUN_UNKNOWN}
   */
  public String find(Person person, String idOrPrefix) {
    try {
      return index.find(idOrPrefix, visibleTo(person));
    } catch (RunbookException e) {
      throw withJournal(person, idOrPrefix.strip(), e);
    }
  }

  /** If Temporal has lost the run, makes the error report what the journal knows about it. */
  private RunbookException withJournal(Person person, String id, RunbookException unknown) {
    Optional<Text> kept =
        restore
            .about(id)
            .filter(
                _ -> unknown.error() == RunbookError.RUN_UNKNOWN && viewers.mayView(person, id));
    return kept.isPresent()
        ? new RunbookException(RunbookError.RUN_UNKNOWN, kept.get(), unknown)
        : unknown;
  }

  /** A page of the runs that the person may view, the newest first. */
  public RunIndex.Page list(Person person, RunFilter filter) {
    RunIndex.Page page = index.list(filter, visibleTo(person));
    Optional<String> outage = journalOutage();
    if (outage.isEmpty()) {
      return page;
    }
    return new RunIndex.Page(
        page.runs().stream()
            .map(
                run -> run.state().equals(RunState.RUNNING.word()) ? run.saying(outage.get()) : run)
            .toList(),
        page.more());
  }

  /** Why no run goes on; absent unless runs wait for the journal. */
  private Optional<String> journalOutage() {
    return journal
        .outage()
        .filter(_ -> journal.holdsRuns())
        .map(
            why ->
                Text.of("journal.runs-wait", RunbookError.JOURNAL_UNREACHABLE.id(), why).english());
  }

  /** A part of every open run that the person may view, the newest first. */
  public <T> List<T> open(Person person, Function<ListedRun, T> part) {
    return index.allOpen(visibleTo(person), part);
  }

  /** The open runs that the person may view and that have a temporary measure to end. */
  public List<ListedRun> withTemporaryMeasure(Person person) {
    return index.withTemporaryMeasure(visibleTo(person));
  }

  private Predicate<ListedRun> visibleTo(Person person) {
    return run -> run.visibleTo(person, allowances);
  }

  /** Whether the person may view the run of this whole id. */
  public boolean mayView(Person person, String id) {
    return viewers.mayView(person, id);
  }

  /**
   * The search attributes that Temporal lacks to find all runs of a state or target; empty where
   * the lists of those are complete.
   */
  public List<String> missing() {
    return index.missing();
  }

  /**
   * One run, as the caller sees it.
   *
   * @param id whole
   * @throws RunbookException {@code RUN_UNKNOWN}; {@code NOT_ALLOWED}; {@code NO_WORKER} with what
   *     Temporal itself knows
   */
  public RunPage page(Person person, String id) {
    viewers.check(person, id);
    RunView view;
    try {
      // The lock may have had another holder when the run asked for it.
      view = viewers.view(person, RunLocks.live(viewers.view(person, temporal.view(id)), temporal));
    } catch (RunbookException e) {
      if (e.error() != RunbookError.NO_WORKER) {
        throw e;
      }
      throw new RunbookException(
          RunbookError.NO_WORKER, Text.of("no-worker.run-with-state", index.known(id)), e);
    }
    allowances.checkView(person, view.runbook(), view.target());
    boolean commanderAsked =
        view.open().approvals().stream()
            .flatMap(approval -> approval.approvals().stream())
            .anyMatch(groups -> groups.contains(IncidentView.COMMANDER));
    Person deciding =
        commanderAsked ? occasions.deciding(person, temporal.known(id).incident()) : person;
    List<String> yours =
        view.open().approvals().stream()
            .filter(approval -> mayAnswer(deciding, view, approval))
            .map(OpenApproval::gate)
            .toList();
    boolean delivered =
        view.state().ended()
            && ChatNotes.isBehind(view)
            && temporal.presence(FinalUpdateWorkflow.idOf(view.start().firstRunId()))
                == Presence.OVER;
    RunView shown = delivered ? ChatNotes.caughtUp(view) : view;
    List<Text> notes =
        Stream.concat(restore.about(id).stream(), shown.progress().noteTexts().stream()).toList();
    return new RunPage(
        withCheckedOffers(person, shown.withNotes(notes)),
        links.of(id, view.start().firstRunId()),
        yours);
  }

  /** The run, with the reason for each of its fixes that the person cannot start. */
  public RunView withCheckedOffers(Person person, RunView run) {
    return requests.checks(person).withCheckedOffers(run);
  }

  /** Whether a run id is unknown, open or closed in Temporal. */
  public enum Presence {
    NONE,
    OPEN,
    OVER
  }

  /**
   * Whether Temporal has a run of this id.
   *
   * @throws RunbookException {@code TEMPORAL_UNREACHABLE}
   */
  public Presence presence(String id) {
    return temporal.presence(id);
  }

  public Links links(String id) {
    return links.of(id, "");
  }

  /** Whether the person is one of those whom this approval request still waits for. */
  public static boolean mayAnswer(Person person, RunView view, OpenApproval approval) {
    return !view.start().requester().name().equals(person.name())
        && approval.excluded().stream().noneMatch(one -> one.person().equals(person.name()))
        && !approval.approved().contains(person.name())
        && approval.approvals().stream()
            .flatMap(List::stream)
            .anyMatch(group -> person.groups().contains(group));
  }

  /**
   * The start that a person may ask for; nothing is started.
   *
   * @throws RunbookException as {@link #start(Person, StartRequest, Optional)}
   */
  public RunStart allowed(Person person, StartRequest request, Optional<String> requestId) {
    return requests.allowed(person, request, requestId);
  }
}
