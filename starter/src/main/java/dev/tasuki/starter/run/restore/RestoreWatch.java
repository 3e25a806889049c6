package dev.tasuki.starter.run.restore;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.journal.chain.JournalPair;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.JournalledSwitches;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.SwitchboardCopies;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.starter.run.RunPresence;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.namespace.Namespace;
import dev.tasuki.workflows.run.RunOperations;
import io.micronaut.context.annotation.Context;
import io.temporal.serviceclient.WorkflowServiceStubs;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares Temporal with the journal at startup and hourly, and after a failover whenever the other
 * side's journal has grown. It records and reports runs that Temporal has lost or rolled back, and
 * redelivers lost denials.
 */
@Context
public final class RestoreWatch {
  /** The kind of the journal's entries about such runs. */
  public static final String KIND = "restore";

  private static final Logger LOG = LoggerFactory.getLogger(RestoreWatch.class);
  private static final Duration SOON = Duration.ofSeconds(5);
  private static final Duration SELDOM = Duration.ofHours(1);

  /** Nobody can acknowledge the warning, so it ends by itself. */
  private static final Duration WARNED = Duration.ofDays(1);

  /** More messages than these would bury the channel; health and the journal have all. */
  private static final int MOST_TOLD = 20;

  private static final int MOST_CALLED = 10;

  private final TasukiConfiguration configuration;
  private final Secrets secrets;
  private final TemporalRuns temporal;
  private final JournalComparison comparison;
  private final Journal journal;
  private final Memories memories;
  private final Clock clock;
  private final ScheduledExecutorService looking =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-restore").daemon().factory());
  private volatile Map<String, ForgottenRun> forgotten = Map.of();

  /** When any starter first recorded each forgotten run, by run id. */
  private final Map<String, Instant> recorded = new ConcurrentHashMap<>();

  private boolean failing;
  private boolean otherIsAway;

  private volatile Optional<Failover> failover = Optional.empty();
  private final AtomicBoolean followsFailover = new AtomicBoolean();

  /** The failover and the end of the other journal that were last compared. */
  private List<Long> compared = List.of();

  RestoreWatch(
      TasukiConfiguration configuration,
      Secrets secrets,
      TemporalRuns temporal,
      WorkflowServiceStubs stubs,
      Journal journal,
      Memories memories,
      Clock clock) {
    this.configuration = configuration;
    this.secrets = secrets;
    this.temporal = temporal;
    this.journal = journal;
    this.memories = memories;
    this.clock = clock;
    this.comparison =
        new JournalComparison(
            temporal,
            new Namespace(stubs, configuration.temporal())::retention,
            configuration.worker().restoredAt(),
            clock);
  }

  @PostConstruct
  void begin() {
    configuration.journal().ifPresent(_ -> looking.execute(this::round));
  }

  /**
   * Compares again unless nothing is new. It does not wait; call it again every few seconds.
   *
   * @param adopt takes over the pauses and freezes of the other side's journal
   */
  public void failedOver(Failover latest, Consumer<SwitchboardCopies> adopt) {
    failover = Optional.of(latest);
    if (configuration.journal().isPresent() && !followsFailover.getAndSet(true)) {
      looking.execute(() -> {
        try {
          follow(latest, adopt);
        } finally {
          followsFailover.set(false);
        }
      });
    }
  }

  private void follow(Failover latest, Consumer<SwitchboardCopies> adopt) {
    var _ =
        withJournals(journals -> {
          long end = journals.other().isEmpty() ? 0 : journals.other().get().lastSegment();
          List<Long> now = List.of(latest.version(), end);
          if (!now.equals(compared)) {
            if (end > 0 && latest.isRecent(clock.instant())) {
              adopt.accept(JournalledSwitches.ofOtherSide(configuration, secrets, clock));
            }
            compared = look(journals) ? now : compared;
          }
          return true;
        });
  }

  /** What the journal has of a run and Temporal lacks; absent if they agree. */
  public Optional<Text> about(String run) {
    return Optional.ofNullable(forgotten.get(run)).map(ForgottenRun::text);
  }

  /**
   * Refuses the approval of a request that was denied before the restore.
   *
   * @throws RunbookException {@code QUESTION_CLOSED}
   */
  public void checkNotDenied(DecisionRecord approval) {
    for (ForgottenRun run : forgotten.values()) {
      for (Signed<DecisionRecord> signed : run.denials()) {
        DecisionRecord denial = signed.body();
        if (denial.firstRunId().equals(approval.firstRunId())
            && denial.gate().equals(approval.gate())
            && denial.revision() >= approval.revision()) {
          throw new RunbookException(
              RunbookError.QUESTION_CLOSED,
              Text.of("restore.stays-denied", ForgottenRun.denied(denial)));
        }
      }
    }
  }

  /** The warning for the health endpoint. It omits the ids of restricted runs. */
  public Optional<Diagnosis> warning() {
    Instant since = clock.instant().minus(WARNED);
    List<String> fresh =
        forgotten.keySet().stream()
            .filter(run -> recorded.getOrDefault(run, Instant.MAX).isAfter(since))
            .sorted()
            .toList();
    if (fresh.isEmpty()) {
      return Optional.empty();
    }
    List<String> named =
        ShortList.of(fresh.stream().map(run -> RestrictedIds.areIn(run) ? "-" : run).toList(), 5);
    return Optional.of(
        Diagnosis.degraded(
            "temporal.restore",
            Text.of("restore.health", fresh.size(), String.join(", ", named)).english(),
            Text.of("restore.health.fix").english()));
  }

  private void round() {
    boolean settled = withJournals(this::look);
    if (!looking.isShutdown()) {
      var _ =
          looking.schedule(
              this::round, (settled ? SELDOM : SOON).toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private interface Work {
    boolean with(JournalPair journals) throws IOException;
  }

  /** False if the work has failed, or says so. */
  private boolean withJournals(Work work) {
    Optional<JournalStore> other =
        failover.flatMap(_ -> Journals.otherStore(configuration, secrets));
    try (JournalStore own =
        Journals.store(configuration.journal().orElseThrow().location(), secrets)) {
      boolean done = work.with(new JournalPair(own, other.filter(this::answers)));
      failing = false;
      return done;
    } catch (IOException | RuntimeException e) {
      if (!failing && !looking.isShutdown()) {
        LOG.warn("Temporal cannot be compared with the journal yet: {}", e.getMessage());
      }
      failing = true;
      return false;
    } finally {
      other.ifPresent(JournalStore::close);
    }
  }

  /** The other side's journal may have gone with its region. */
  private boolean answers(JournalStore other) {
    try {
      var _ = other.lastSegment();
      otherIsAway = false;
    } catch (IOException e) {
      if (!otherIsAway) {
        LOG.warn("The other side's journal cannot be read yet: {}", e.toString());
      }
      otherIsAway = true;
    }
    return !otherIsAway;
  }

  private boolean look(JournalPair journals) throws IOException {
    JournalComparison.Found found = comparison.in(journals, failover.map(Failover::at));
    if (!found.runs().isEmpty()) {
      Instant earliest =
          found.runs().stream()
              .map(one -> one.run().firstHeardOf())
              .min(Comparator.naturalOrder())
              .orElseThrow();
      try (Stream<JournalRow> rows =
          new JournalSearch(earliest, Instant.MAX, List.of(KIND), "", "", "", "")
              .in(journals.own())) {
        rows.forEach(row -> recorded.putIfAbsent(row.run(), row.at()));
      }
    }
    forgotten = found.runs().stream().collect(Collectors.toMap(one -> one.run().id(), one -> one));
    int told = 0;
    for (ForgottenRun run : found.runs()) {
      deliverDenials(run);
      if (!recorded.containsKey(run.run().id())) {
        if (!run.facts().isEmpty() && !RestrictedIds.areIn(run.run().id()) && told++ < MOST_TOLD) {
          tell(run);
        }
        record(run);
      }
    }
    return found.complete();
  }

  /**
   * The run checks the signature, and counts a denial only for the very request that was denied.
   */
  private void deliverDenials(ForgottenRun run) {
    for (Signed<DecisionRecord> denial : run.denials()) {
      if (temporal.presence(denial.body().workflowId()) == RunPresence.OPEN) {
        temporal.signal(denial.body().workflowId(), RunOperations.DECIDE_LATER, denial);
      }
    }
  }

  private void record(ForgottenRun run) {
    String id = run.run().id();
    Instant now = clock.instant();
    LOG.warn("{}", run.text());
    journal.keep(
        JournalEntry.of(
                KIND,
                now,
                "",
                run.text().english(),
                Map.of("gone", run.gone(), "facts", Text.inEnglish(run.facts())))
            .about(id, "")
            .once(""));
    recorded.put(id, now);
  }

  private void tell(ForgottenRun forgottenRun) {
    JournalledRun run = forgottenRun.run();
    People people = configuration.people();
    String owner = new TargetLookup(configuration).find(run.target()).map(Target::owner).orElse("");
    List<String> users =
        Stream.concat(Stream.of(run.requester()), people.membersOf(owner, clock.instant()).stream())
            .distinct()
            .flatMap(name -> Stream.ofNullable(people.members().get(name)))
            .flatMap(member -> member.slackUser().stream())
            .limit(MOST_CALLED)
            .toList();
    memories.tell(
        new Notice(
            Notice.Kind.RESTORE,
            "",
            run.runbook(),
            Optional.empty(),
            Text.literal(forgottenRun.text().in(configuration.language())),
            "tasuki audit --run " + run.id(),
            Optional.of(users)),
        List.of(KIND, run.id()));
  }

  @PreDestroy
  void end() {
    looking.shutdownNow();
  }
}
