package dev.tasuki.starter.run;

import dev.tasuki.protocol.api.Links;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.plan.PlannedGates;
import dev.tasuki.starter.plan.Plans;
import dev.tasuki.starter.ring.RingRunbook;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.starter.run.listing.RunIndex;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.MDC;

/** Starts, finds, lists and shows runs. */
public final class Runs {
  private final StartRequests requests;
  private final PlannedGates gates;
  private final RunLauncher launcher;
  private final RunPages pages;
  private final RunIndex index;
  private final Journal journal;
  private final Audit audit;

  public Runs(
      StartRequests requests,
      PlannedGates gates,
      RunLauncher launcher,
      RunPages pages,
      RunIndex index,
      Journal journal,
      Audit audit) {
    this.requests = requests;
    this.gates = gates;
    this.launcher = launcher;
    this.pages = pages;
    this.index = index;
    this.journal = journal;
    this.audit = audit;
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
      return start(person, allowed(person, request, requestId));
    } catch (RunbookException e) {
      // By this the log leaves out the start of a run in a restricted incident.
      try (var _ = MDC.putCloseable("incident", Bounded.line(request.incident().orElse(""), 100))) {
        audit.refused("start", person.name(), request.runbook(), e);
      }
      throw e;
    }
  }

  /** As {@link #start(RunStart)}, and tells the person what may get in the run's way. */
  public StartAnswer start(Person person, RunStart start) {
    StartAnswer answer = start(start);
    return new StartAnswer(
        answer.id(),
        answer.joined(),
        answer.links(),
        index.openBeside(answer.id(), start.target().name(), visibleTo(person)),
        journalOutage());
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
    return plan(person, allowed(person, request, Optional.empty()));
  }

  /** The plan of a start that has been allowed. */
  public PlanAnswer plan(Person person, RunStart start) {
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
    return launcher.start(withOwnFiles(wanted.accountable(), wanted));
  }

  /** As {@link #start(RunStart)}; the run joins the open incident of its target and service. */
  public StartAnswer startForAlert(RunStart start, String service) {
    return start(
        start.occasion().isPresent()
            ? start
            : start.on(pages.occasions().ofAlert(start.target(), service)));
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
      throw pages.withJournal(person, idOrPrefix.strip(), e);
    }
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
        .map(why ->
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
    return run -> run.visibleTo(person, pages.allowances());
  }

  /** Where and how the person may start a runbook. */
  public StartChoices choices(Person person, RunbookDefinition runbook) {
    return requests.checks(person).choices(runbook);
  }

  /** Whether the person may view the run of this whole id. */
  public boolean mayView(Person person, String id) {
    return pages.viewers().mayView(person, id);
  }

  /**
   * The search attributes that Temporal lacks to find all runs of a state or target; empty where
   * the lists of those are complete.
   */
  public List<String> missing() {
    return index.missing();
  }

  /**
   * One run, as the caller sees it, with only some items of each long loop.
   *
   * @param id whole
   * @throws RunbookException {@code RUN_UNKNOWN}; {@code NOT_ALLOWED}; {@code NO_WORKER} with what
   *     Temporal itself knows
   */
  public RunPage page(Person person, String id) {
    return page(person, id, Optional.of(ItemSelection.SAMPLES));
  }

  /** The same with other items of its long loops, or without a selection with all of them. */
  public RunPage page(Person person, String id, Optional<ItemSelection> items) {
    return pages.of(person, id, items, view -> withCheckedOffers(person, view));
  }

  /** The run, with the reason for each of its fixes that the person cannot start. */
  public RunView withCheckedOffers(Person person, RunView run) {
    return requests.checks(person).withCheckedOffers(run);
  }

  /**
   * Whether Temporal has a run of this id.
   *
   * @throws RunbookException {@code TEMPORAL_UNREACHABLE}
   */
  public RunPresence presence(String id) {
    return pages.temporal().presence(id);
  }

  public Links links(String id) {
    return pages.links().of(id, "");
  }

  /**
   * The start that a person may ask for; nothing is started.
   *
   * @throws RunbookException as {@link #start(Person, StartRequest, Optional)}
   */
  public RunStart allowed(Person person, StartRequest request, Optional<String> requestId) {
    return withOwnFiles(person, requests.allowed(person, request, requestId));
  }

  /** Keeps the uploads of an {@link #allowed} start that has to wait. */
  public void keepFiles(RunStart start) {
    launcher.uploads().keep(start);
  }

  private RunStart withOwnFiles(Person person, RunStart start) {
    launcher.uploads().check(person, start, run -> mayView(person, run));
    return start;
  }
}
