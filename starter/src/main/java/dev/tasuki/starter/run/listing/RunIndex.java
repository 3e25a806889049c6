package dev.tasuki.starter.run.listing;

import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.lock.LockQueues;
import dev.tasuki.starter.run.RunIds;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import io.temporal.client.WorkflowExecutionDescription;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs as Temporal's visibility knows them: a moment behind, but without any worker. */
public final class RunIndex {
  private static final Logger LOG = LoggerFactory.getLogger(RunIndex.class);
  private static final int LISTED = 100;
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** Runs among which is looked for what Temporal cannot search by; open ones come first. */
  public static final int SEARCHED = 2_000;

  private static final Pattern HASH_BEGINNING = Pattern.compile("[0a-z2-7][a-z2-7]{2,9}");

  private final TemporalRuns temporal;
  private final SearchableNamespace namespace;
  private final Clock clock;

  public RunIndex(TemporalRuns temporal, SearchableNamespace namespace, Clock clock) {
    this.temporal = temporal;
    this.namespace = namespace;
    this.clock = clock;
  }

  /**
   * Some runs.
   *
   * @param runs the newest first
   * @param more whether there is another page
   */
  public record Page(List<RunSummary> runs, boolean more) {
    public Page {
      runs = List.copyOf(runs);
    }
  }

  public Page list(RunFilter filter, Predicate<ListedRun> visible) {
    int end = filter.page() * RunFilter.PAGE;
    List<ListedRun> found =
        namespace.ask(attributes ->
            temporal
                .visibility()
                .list(
                    RunQuery.of(attributes).of(filter).text(),
                    visible.and(run -> isOfPerson(run, filter)),
                    end + SEARCHED,
                    filter::takes,
                    end + 1));
    List<ListedRun> page =
        found.stream().skip(end - (long) RunFilter.PAGE).limit(RunFilter.PAGE).toList();
    SortedMap<String, String> queues =
        page.stream().anyMatch(ListedRun::waitsForOther) ? queues() : new TreeMap<>();
    return new Page(
        page.stream()
            .map(run -> run.summary(Optional.ofNullable(queues.get(run.id()))))
            .sorted(Comparator.comparing(RunSummary::started).reversed())
            .toList(),
        found.size() > end);
  }

  /**
   * Runs without their pages.
   *
   * @param cut whether there are more
   */
  public record Found(List<ListedRun> runs, boolean cut) {}

  /** The first {@value #SEARCHED} runs of a filter, the open ones first. */
  public Found all(RunFilter filter, Predicate<ListedRun> visible) {
    List<ListedRun> found =
        namespace.ask(attributes ->
            temporal
                .visibility()
                .list(
                    RunQuery.of(attributes).of(filter).text(),
                    visible.and(run -> isOfPerson(run, filter)),
                    SEARCHED,
                    _ -> true,
                    SEARCHED));
    return new Found(found.stream().filter(filter::takes).toList(), found.size() == SEARCHED);
  }

  private boolean isOfPerson(ListedRun run, RunFilter filter) {
    if (filter.person().isEmpty()) {
      return true;
    }
    String person = filter.person().get();
    return run.names(person)
        || (run.lacksOpener()
            && temporal.input(run.id()).start().body().accountable().name().equals(person));
  }

  /** A part of every wanted open run, the newest first. Temporal sends a thousand in one answer. */
  public <T> List<T> allOpen(Predicate<ListedRun> wanted, Function<ListedRun, T> part) {
    return namespace
        .ask(found ->
            temporal
                .visibility()
                .all(
                    RunQuery.of(found).open().text(),
                    wanted,
                    run -> Map.entry(run.started(), part.apply(run))))
        .stream()
        .sorted(Map.Entry.comparingByKey(Comparator.reverseOrder()))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** The open runs that have a temporary measure to end, in no order. */
  public List<ListedRun> withTemporaryMeasure(Predicate<ListedRun> visible) {
    return namespace.ask(found ->
        temporal
            .visibility()
            .all(
                RunQuery.of(found).open().perhapsTemporary().text(),
                run -> run.temporary().isPresent() && visible.test(run),
                run -> run));
  }

  /** Which run waits for which lock, as far as workers say it in time. */
  private SortedMap<String, String> queues() {
    try {
      return temporal.within(PATIENCE, () -> LockQueues.of(temporal));
    } catch (RunbookException e) {
      LOG.warn("it is not known which runs wait for a lock: {}", e.getMessage());
      return new TreeMap<>();
    }
  }

  /** Attributes that Temporal lacks to find all runs of a state or target. */
  public List<String> missing() {
    return namespace.missing();
  }

  public String find(String idOrPrefix, Predicate<ListedRun> visible) {
    String text = idOrPrefix.strip();
    if (RunIds.isWhole(text)) {
      return temporal.describe(text).getExecution().getWorkflowId();
    }
    if (!HASH_BEGINNING.matcher(text).matches()) {
      throw TemporalFailures.unknownRun(text);
    }
    List<String> found =
        find(
                all -> all,
                run ->
                    visible.test(run)
                        && RunIds.hashOf(run.id())
                            .filter(hash -> hash.startsWith(text))
                            .isPresent(),
                SEARCHED)
            .stream()
            .map(ListedRun::id)
            .distinct()
            .toList();
    if (found.isEmpty()) {
      throw TemporalFailures.unknownRun(text);
    }
    if (found.size() > 1) {
      throw new RunbookException(
          RunbookError.RUN_UNKNOWN,
          Text.of("run.ambiguous-id", text, found.size(), ShortList.inWords(found, 5)));
    }
    return found.getFirst();
  }

  /** Open runs that a pause stops, as far as visibility knows them. */
  public List<String> paused() {
    try {
      return find(
              all -> all.open().in(RunState.PAUSED),
              run -> run.state().equals(RunState.PAUSED.word()),
              SEARCHED)
          .stream()
          .map(ListedRun::id)
          .toList();
    } catch (RunbookException e) {
      // What was ordered counts; these are told by the switches themselves in any other case.
      LOG.warn("cannot list paused runs: {}", e.getMessage());
      return List.of();
    }
  }

  /**
   * How many open runs are in this state; at most {@value #SEARCHED} where none can be found by it.
   */
  long open(RunState state) {
    return namespace.ask(found -> {
      RunQuery all = RunQuery.of(found).open();
      return all.surelyIn(state)
          .map(known -> temporal.visibility().count(known.text()))
          .orElseGet(() -> (long) open(all, state).size());
    });
  }

  /**
   * Open runs that wait or are held, in no order; at most {@value #SEARCHED} of each. Metrics name
   * their runbooks and groups, so restricted ones are left out.
   */
  List<WaitingRun> waiting() {
    return waitingOrHeld().stream()
        .filter(run -> run.restrictedTo().isEmpty())
        .map(ListedRun::asWaiting)
        .toList();
  }

  /** The same with the restricted ones. */
  public List<ListedRun> waitingOrHeld() {
    return Stream.of(RunState.WAITING, RunState.HELD)
        .flatMap(state ->
            namespace.ask(found -> open(RunQuery.of(found).open().in(state), state)).stream())
        .toList();
  }

  private List<ListedRun> open(RunQuery which, RunState state) {
    return temporal
        .visibility()
        .list(which.text(), SEARCHED, run -> run.state().equals(state.word()), SEARCHED);
  }

  /** Open runs on a target other than the given one, one line for each. */
  public List<String> openBeside(String id, String target, Predicate<ListedRun> visible) {
    try {
      String place = RunFilter.quotable(target, Text.of("noun.cluster-or-account"));
      List<String> open =
          find(
                  all -> all.open().on(place),
                  run -> run.target().equals(place) && !run.id().equals(id) && visible.test(run),
                  SEARCHED)
              .stream()
              .map(this::line)
              .toList();
      return ShortList.of(open, LISTED);
    } catch (RunbookException e) {
      // The run is started; what else is open is only a courtesy.
      LOG.warn("cannot list open runs beside {}: {}", id, e.getMessage());
      return List.of();
    }
  }

  private List<ListedRun> find(
      UnaryOperator<RunQuery> which, Predicate<ListedRun> wanted, int limit) {
    return namespace.ask(found ->
        temporal
            .visibility()
            .list(which.apply(RunQuery.of(found)).text(), SEARCHED, wanted, limit));
  }

  /** What Temporal knows of a run without any worker, in one line. */
  public Text known(String id) {
    WorkflowExecutionDescription run = temporal.describe(id);
    RunSummary summary = new ListedRun(run).summary();
    int pending = run.getRawDescription().getPendingActivitiesCount();
    Text started =
        Text.of(
            "run.last-known",
            summary.started(),
            summary.accountable(),
            summary.target(),
            summary.state());
    Text known = summary.ended().map(at -> Text.of("run.ended-at", started, at)).orElse(started);
    return pending == 0 ? known : Text.of("run.pending-activities", known, pending);
  }

  private String line(ListedRun run) {
    RunSummary summary = run.summary();
    Duration age = Duration.between(summary.started(), clock.instant());
    return String.join(
        " · ",
        summary.id(),
        summary.accountable(),
        summary.state(),
        DurationText.write(age.truncatedTo(ChronoUnit.MINUTES)));
  }
}
