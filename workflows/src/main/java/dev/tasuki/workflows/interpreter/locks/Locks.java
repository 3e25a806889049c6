package dev.tasuki.workflows.interpreter.locks;

import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.lock.LockUpdate;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Receivers;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ServiceCall;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.LockMemory;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The locks of a run. They are acquired one at a time, in sorted order, just before the first
 * change that they cover. They are released when the step that declares them ends, or the run does.
 */
public final class Locks {
  /** The key prefix of a lock across all targets. No target name contains an asterisk. */
  private static final String EVERYWHERE = "*/";

  private static final Duration LONGEST = Duration.ofMinutes(30);

  private final Run run;
  private final Takeovers takeovers;

  public Locks(Run run, Gatekeeper gates) {
    this.run = run;
    this.takeovers = new Takeovers(run, gates, this);
    Receivers on = run.receivers;
    // The result only acknowledges the request. The lock reports its state in a separate event.
    on.callAbout(
        Purpose.LOCK, Object.class, (_, _) -> {}, (call, why) -> failed(call.subject(), why));
    on.timerAbout(Purpose.LOCK_LATE, timer -> late(timer.subject()));
  }

  /** Whether the run holds every lock that the step needs. If not, requests the next one. */
  public boolean ready(Node node) {
    if (run.start.body().mode() != Mode.EXECUTE) {
      return true;
    }
    try {
      for (var wanted : wanted(node).entrySet()) {
        LockMemory lock = run.memory.locks.byKey().get(wanted.getKey());
        if (lock == null || lock.lost) {
          ask(wanted.getKey(), wanted.getValue());
          return false;
        }
        share(lock, wanted.getValue());
        if (!lock.held) {
          return false;
        }
      }
      return true;
    } catch (RunbookException e) {
      run.ends.hold(node, Hold.Kind.STEP, e.error(), e.text(), false);
      return false;
    }
  }

  /** The step before this one, or another item of its loop, may have asked for the same lock. */
  private void share(LockMemory lock, String path) {
    if (run.memory.follows(RuleChange.SHARED_LOCK_IS_KEPT)
        && lock.users().noneMatch(path::equals)) {
      lock.usedBy(Stream.concat(lock.users(), Stream.of(path)).toList());
    }
  }

  /** Maps each lock key to the path of the outermost step that declares it. */
  private SortedMap<String, String> wanted(Node node) {
    SortedMap<String, String> keys = new TreeMap<>();
    for (Node cover : node.outwards().reversed()) {
      for (Template name : cover.step.cover().locks()) {
        keys.putIfAbsent(
            run.target(cover).name() + "/" + run.templates.text(cover, name), cover.path);
      }
      for (Template name : cover.step.cover().everywhere()) {
        keys.putIfAbsent(EVERYWHERE + run.templates.text(cover, name), cover.path);
      }
    }
    return keys;
  }

  private void ask(String key, String owner) {
    LockMemory lock = new LockMemory();
    lock.owner = owner;
    lock.since = run.now;
    lock.asked = run.memory.stampLockRequest(run.now);
    Optional<LockMemory> lost = run.memory.locks.ask(key, lock);
    if (lost.isPresent() && run.memory.follows(RuleChange.LOST_LOCK_STAYS_WITH_ITS_STEPS)) {
      lost.get().users().forEach(path -> share(lock, path));
    }
    request(key, lock);
    run.timer(owner, Purpose.LOCK_LATE, key, LONGEST, "the lock " + key + " is waited for");
  }

  private void request(String key, LockMemory lock) {
    run.call(
        lock.owner,
        ServiceCall.LOCK,
        key,
        new LockRequest(
            key,
            run.reference,
            false,
            lock.asked,
            settle(),
            run.lineage.under(),
            run.start.body().occasion().flatMap(Occasion::restrictedTo).isPresent()),
        "asks for the lock " + key);
  }

  /** How long a change of this run or its children may still take effect after the run is gone. */
  private Duration settle() {
    return run.runbook.actions().values().stream()
        .filter(facts -> facts.risk().changes())
        .map(ActionFacts::settle)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** Whether the step lacks a lock. If so, parks the step and requests the lock. */
  public boolean missing(Node node) {
    if (ready(node)) {
      return false;
    }
    StepMemory step = run.step(node);
    // The step is already held if the lock's name could not be evaluated.
    if (step.holds.current().isEmpty()) {
      step.waitForLock(waiting());
    }
    return true;
  }

  private Text waiting() {
    List<Text> missing =
        run.memory.locks.byKey().entrySet().stream()
            .filter(e -> !e.getValue().held)
            .map(e -> withPlace(e.getKey(), e.getValue()))
            .toList();
    return Text.of("run.lock", Text.join(", ", missing));
  }

  private static Text withPlace(String key, LockMemory lock) {
    Text holder = lock.holder.map(Text::literal).orElse(Text.of("lock.no-holder"));
    return lock.place == 0
        ? Text.literal(RunLock.shown(key))
        : Text.of("lock.queue-position", RunLock.shown(key), lock.place, holder);
  }

  /** Handles an update from a lock's workflow. */
  public void told(LockUpdate update) {
    if (!update.firstRunId().equals(run.reference.firstRunId())) {
      // The update is for an earlier run with this id. The lock detects that that run is gone.
      return;
    }
    LockMemory lock = run.memory.locks.byKey().get(update.key());
    if (lock == null) {
      if (update.word() == LockUpdate.Word.GRANTED) {
        run.orders.add(new RunOrder.ReleaseLock(update.key(), update.asked()));
      }
      return;
    }
    if (lock.held || lock.lost || !lock.asked.equals(update.asked())) {
      return;
    }
    lock.holder = update.holder();
    switch (update.word()) {
      case GRANTED -> {
        lock.held = true;
        lock.since = run.now;
        lock.place = 0;
        dropTimer(update.key());
      }
      case QUEUED -> {
        lock.place = update.place();
        run.tree.body().stream()
            .map(run::step)
            .filter(step -> step.phase() instanceof StepPhase.Locking)
            .forEach(step -> step.say(waiting()));
      }
      case FULL -> late(update.key(), Text.of("lock.queue-full", RunLock.shown(update.key())));
    }
  }

  /**
   * Marks the locks to be requested again after a reset, since only their workflows know who holds
   * them. They are not released, because requests already sent may still take effect.
   */
  public void lost() {
    for (LockMemory lock : run.memory.locks.byKey().values()) {
      if (lock.held) {
        lock.held = false;
        lock.lost = true;
        lock.holder = Optional.empty();
      }
    }
  }

  /** Repeats the open requests. A lock that has one already keeps the run's place in its queue. */
  public void askAgain() {
    if (run.memory.follows(RuleChange.WAKING_REPEATS_LOCK_REQUESTS)) {
      run.memory
          .locks
          .byKey()
          .forEach((key, lock) -> {
            if (!lock.held && !lock.lost) {
              request(key, lock);
            }
          });
    }
  }

  private void dropTimer(String key) {
    run.dropTimers(Purpose.LOCK_LATE, timer -> timer.subject().equals(key));
  }

  /** Gives up on a lock, and holds the steps that wait for it. A retry requests it again. */
  private void late(String key, Text why) {
    forget(key);
    for (String path : run.memory.locks.waitingCleanups().toList()) {
      Node next = run.tree.node(path);
      if (run.step(next).phase() instanceof StepPhase.Idle
          && wants(next.origin.orElseThrow(), key)) {
        run.ends.hold(next, Hold.Kind.STEP, RunbookError.LOCK_BUSY, why, false);
      }
    }
    for (Node node : run.tree.body()) {
      if (run.step(node).phase() instanceof StepPhase.Locking && wants(node, key)) {
        boolean unknown = run.step(node).tries.unknown();
        Hold.Kind kind = unknown ? Hold.Kind.UNKNOWN : Hold.Kind.STEP;
        run.ends.hold(node, kind, RunbookError.LOCK_BUSY, why, unknown);
      }
    }
  }

  private boolean wants(Node node, String key) {
    try {
      return wanted(node).containsKey(key);
    } catch (RunbookException e) {
      // The step reports this error in the lock's name when it requests the lock again.
      return true;
    }
  }

  private void late(String key) {
    late(key, Text.of("run.lock.long", RunLock.shown(key), ValueText.of(LONGEST)));
  }

  /** The request may have arrived although its call failed, and a change may rely on the lock. */
  private void failed(String key, CallFailure failure) {
    LockMemory lock = run.memory.locks.byKey().get(key);
    if (lock != null
        && lock.held
        && run.memory.follows(RuleChange.GRANTED_LOCK_SURVIVES_ITS_REQUEST)) {
      return;
    }
    late(key, Text.of("lock.request-failed", RunLock.shown(key), failure.message()));
  }

  void forget(String key) {
    dropTimer(key);
    run.memory
        .locks
        .release(key)
        .ifPresent(lock -> run.orders.add(new RunOrder.ReleaseLock(key, lock.asked)));
  }

  /** Releases each lock whose steps have all ended. */
  public void sweep() {
    for (var lock : new TreeMap<>(run.memory.locks.byKey()).entrySet()) {
      List<String> left =
          lock.getValue().users().filter(path -> !run.step(run.tree.node(path)).over()).toList();
      if (left.isEmpty()) {
        forget(lock.getKey());
      } else {
        lock.getValue().usedBy(left);
      }
    }
  }

  /** As {@link #ready}, for an undo whose step has already released its lock. */
  public boolean readyToUndo(Node node) {
    try {
      boolean held =
          wanted(node).keySet().stream()
              .allMatch(key ->
                  Optional.ofNullable(run.memory.locks.byKey().get(key))
                      .map(l -> l.held)
                      .orElse(false));
      // A lock that is held for another step would be released with that step.
      return (held && !run.memory.follows(RuleChange.CLEANUP_KEEPS_TO_ITS_LOCKS)) || ready(node);
    } catch (RunbookException e) {
      run.note(Text.of("lock.name-lost", node.path, e.text()));
      return true;
    }
  }

  /** Whether this next step of an undo or a {@code finally} has to wait for a lock. */
  public boolean delayCleanup(Node next) {
    boolean waits = !readyToUndo(next.origin.orElseThrow());
    if (waits && run.memory.follows(RuleChange.CLEANUP_KEEPS_TO_ITS_LOCKS)) {
      run.memory.locks.delayCleanup(next.path);
    } else {
      run.memory.locks.admitCleanup(next.path);
    }
    return waits;
  }

  /** Withdraws the pending lock requests, unless another step or a cleanup is waiting too. */
  public void giveUp() {
    boolean others =
        run.tree.body().stream()
                .filter(n -> run.step(n).phase() instanceof StepPhase.Locking)
                .count()
            > 1;
    if (!others) {
      List.copyOf(run.memory.locks.byKey().entrySet()).stream()
          .filter(e -> !e.getValue().held && !isAwaitedByCleanup(e.getKey()))
          .forEach(e -> withdraw(e.getKey(), e.getValue()));
    }
  }

  private boolean isAwaitedByCleanup(String key) {
    return run.memory
        .locks
        .waitingCleanups()
        .anyMatch(path -> wants(run.tree.node(path).origin.orElseThrow(), key));
  }

  /** After a reset, the run may hold the lock all the same, and its changes may be in flight. */
  private void withdraw(String key, LockMemory lock) {
    if (run.memory.losses.any() && run.memory.follows(RuleChange.LOST_LOCK_STAYS_WITH_ITS_STEPS)) {
      dropTimer(key);
      lock.lost = true;
    } else {
      forget(key);
    }
  }

  public void freeAll() {
    List.copyOf(run.memory.locks.byKey().keySet()).forEach(this::forget);
  }

  public void check(TakeRecord take) {
    takeovers.check(take);
  }

  public void taken(TakeRecord take) {
    if (run.clicks.told(take.clickId(), take.person()).isEmpty()) {
      takeovers.carryOut(take);
    }
  }
}
