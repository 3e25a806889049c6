package dev.tasuki.starter.lock;

import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.LockSummary.Standing;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.listing.ListRows;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.Overview;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.lock.LockClaim;
import dev.tasuki.workflows.lock.LockMemo;
import dev.tasuki.workflows.lock.LockState;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.run.RunOperations;
import io.temporal.client.WorkflowExecutionMetadata;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lists the holders and waiters of locks, and takes a lock from a run that is waiting for
 * responders.
 */
public final class RunLocks {
  private static final int LISTED = 100;
  static final int COUNTED = 2_000;
  static final String OPEN =
      "WorkflowType = '" + LockWorkflow.TYPE + "' AND ExecutionStatus = 'Running'";

  private final TemporalRuns temporal;
  private final Signer signer;
  private final Allowances allowances;
  private final Audit audit;
  private final Clock clock;

  public RunLocks(
      TemporalRuns temporal, Signer signer, Allowances allowances, Audit audit, Clock clock) {
    this.temporal = temporal;
    this.signer = signer;
    this.allowances = allowances;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * Some locks.
   *
   * @param more how many come after them
   */
  public record Page(List<LockSummary> locks, int more) {
    public Page {
      locks = List.copyOf(locks);
    }
  }

  /**
   * The locks that somebody has or waits for, by key.
   *
   * @param page from 1 on, of {@value #LISTED} locks each
   * @throws RunbookException {@code USAGE_WRONG}, {@code NO_WORKER}, {@code TEMPORAL_UNREACHABLE}
   */
  public Page list(int page) {
    return list(page, LISTED);
  }

  /** The same with pages of another size. Workers are asked only about the locks of the page. */
  public Page list(int page, int size) {
    long before = (RunFilter.page(page) - 1L) * size;
    SortedMap<String, ListedLock> all = new TreeMap<>();
    temporal
        .visibility()
        .all(OPEN, _ -> true, found -> new ListedLock(found.run()))
        .forEach(lock -> all.putIfAbsent(lock.key(), lock));
    List<ListedLock> shown = all.values().stream().skip(before).limit(size).toList();
    List<LockSummary> locks =
        ListRows.of(shown, this::fromMemos, lock -> unlessFree(lock.key())).stream()
            .flatMap(Optional::stream)
            .toList();
    return new Page(locks, (int) Math.max(0, all.size() - before - size));
  }

  private Map<ListedLock, Optional<LockSummary>> fromMemos(List<ListedLock> locks) {
    Map<String, ListedRun> holders =
        temporal
            .visibility()
            .open(locks.stream().flatMap(lock -> lock.likelyHolder().stream()).toList());
    Map<ListedLock, Optional<LockSummary>> rows = new HashMap<>();
    for (ListedLock lock : locks) {
      lock.likelyHolder()
          .map(holders::get)
          .flatMap(lock::heldBy)
          .ifPresent(row -> rows.put(lock, Optional.of(row)));
    }
    return rows;
  }

  private Optional<LockSummary> unlessFree(String key) {
    LockState state = temporal.lock(key);
    return state.equals(LockState.free(key)) ? Optional.empty() : Optional.of(summary(state));
  }

  /** Summarizes all locks from Temporal visibility, without querying a worker. */
  public Overview.Locks overview() {
    long held = 0;
    long waiting = 0;
    Optional<Instant> oldest = Optional.empty();
    for (WorkflowExecutionMetadata lock : temporal.visibility().list(OPEN, COUNTED)) {
      LockMemo stands = new ListedLock(lock).status();
      waiting += stands.waiting();
      if (stands.since().isPresent()) {
        held++;
        oldest = oldest.filter(since -> since.isBefore(stands.since().get())).or(stands::since);
      }
    }
    return new Overview.Locks(held, waiting, oldest);
  }

  private LockSummary summary(LockState state) {
    return new LockSummary(
        state.key(),
        state
            .holder()
            .map(holder -> standing(holder, ListRows.askNow(temporal, holder.run().workflowId()))),
        state.sharers().stream().map(claim -> standing(claim, Text.EMPTY)).toList(),
        state.queue().stream().map(claim -> standing(claim, Text.EMPTY)).toList(),
        state.settled());
  }

  private static Standing standing(LockClaim claim, Text now) {
    return new Standing(claim.run().workflowId(), claim.run().runbook(), claim.since(), now);
  }

  /**
   * Takes a lock from a run that waits for responders; the next one in the queue has it then. The
   * run itself judges whether it waits.
   *
   * @throws RunbookException {@code LOCK_KEPT} where nobody has it or waits for it, or its run does
   *     not wait; {@code REASON_MISSING}, {@code NOT_ALLOWED}, {@code NO_WORKER}
   */
  public Answer take(Person person, TakeRequest request) {
    try {
      Decisions.checkClick(request.clickId());
      LockState state = named(request.key());
      LockClaim holder =
          state
              .holder()
              .orElseThrow(() -> kept(Text.of("lock.not-held", Bounded.line(request.key(), 200))));
      String run = holder.run().workflowId();
      TemporalRuns.Known known = temporal.known(run);
      if (known.hiddenFrom(person)) {
        throw kept(Text.of("lock.hidden-holder"));
      }
      allowances.checkCommand(
          person, known.runbook(), known.target(), known.environment(), known.mode().orElse(""));
      if (state.queue().isEmpty()) {
        throw kept(Text.of("lock.nobody-waits", run));
      }
      if (!state.sharers().isEmpty()) {
        throw kept(
            Text.of("lock.shared-in-use", state.sharers().getFirst().run().workflowId(), run));
      }
      TakeRecord record =
          new TakeRecord(
              state.key(),
              run,
              holder.run().firstRunId(),
              person,
              Decisions.reason(request.reason()),
              request.clickId(),
              clock.instant().truncatedTo(ChronoUnit.MILLIS));
      return temporal.update(
          run, RunOperations.GIVE_UP_LOCK, request.clickId(), signer.sign(record));
    } catch (RunbookException e) {
      audit.refused("take", person.name(), request.key(), e);
      throw e;
    }
  }

  /** The lock with this key, or else the one that is shown by this name. */
  private LockState named(String name) {
    LockState state = temporal.lock(name);
    return state.holder().isPresent() ? state : temporal.lock(RunLock.withoutTarget(name));
  }

  private static RunbookException kept(Text why) {
    return new RunbookException(RunbookError.LOCK_KEPT, why);
  }

  /** The view, with the places in the queue as they are now; as it was where no lock answers. */
  public static RunView live(RunView view, TemporalRuns temporal) {
    if (view.open().locks().stream().allMatch(RunLock::held)) {
      return view;
    }
    List<RunLock> locks = new ArrayList<>();
    for (RunLock lock : view.open().locks()) {
      locks.add(lock.held() ? lock : asked(lock, view, temporal));
    }
    return view.withLocks(locks);
  }

  private static RunLock asked(RunLock lock, RunView view, TemporalRuns temporal) {
    try {
      LockState state = temporal.lock(lock.key());
      int place = 0;
      for (LockClaim claim : state.queue()) {
        place++;
        if (claim.run().firstRunId().equals(view.start().firstRunId())) {
          Optional<String> holder = state.holder().map(LockClaim::shownId);
          return new RunLock(
              lock.key(), false, lock.owner(), lock.since(), holder.or(lock::holder), place);
        }
      }
      return lock;
    } catch (RunbookException e) {
      // What the run itself has heard is shown; it was true when it asked.
      return lock;
    }
  }
}
