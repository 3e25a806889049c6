package dev.tasuki.workflows.run.memo;

import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import io.temporal.workflow.Workflow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Says in the run's memo what users have to do, so that a list of runs tells it without any worker.
 * It is written while the run waits or is held, and out of date otherwise: a run that works costs
 * no event for it.
 */
public final class WaitingMemo {
  /** The change id for this memo, for which histories of earlier builds have no events. */
  private static final String CHANGE = "tasuki-waiting-memo";

  /** Earlier builds went on naming the groups that had approved already. */
  private static final String ONLY_MISSING = "tasuki-waiting-only-missing";

  private boolean waits;
  private List<Waiting> open = List.of();
  private Optional<Instant> untold = Optional.empty();
  private Optional<List<Waiting>> written = Optional.empty();
  private Optional<RunLine> line = Optional.empty();
  private Optional<RunLine> unwrittenLine = Optional.empty();

  /** Whether this execution writes the memo. One that an earlier build ran without it does not. */
  public static boolean kept() {
    return Workflow.getVersion(CHANGE, Workflow.DEFAULT_VERSION, 1) != Workflow.DEFAULT_VERSION;
  }

  /**
   * The run may have come to wait for something else.
   *
   * @param listed whether it needs a {@link RunLine} even if it holds no lock
   */
  public void changed(RunView view, RunMemory memory, boolean listed) {
    waits = view.state() == RunState.WAITING || view.state() == RunState.HELD;
    if (waits) {
      List<Waiting> all = Waiting.of(view, OpenApproval::approvals);
      List<Waiting> missing = Waiting.of(view, OpenApproval::missing);
      open =
          missing.equals(all)
                  || Workflow.getVersion(ONLY_MISSING, Workflow.DEFAULT_VERSION, 1)
                      == Workflow.DEFAULT_VERSION
              ? all
              : missing;
      if (memory.follows(RuleChange.MEMO_HAS_THE_LINE_FOR_LISTS)) {
        updateLine(view, memory, listed);
      }
      write();
    }
  }

  private void updateLine(RunView view, RunMemory memory, boolean listed) {
    List<String> held =
        view.open().locks().stream().filter(RunLock::held).map(RunLock::key).toList();
    if (!listed && held.isEmpty() && line.isEmpty()) {
      return;
    }
    // Only the lock knows whether a child run shares it.
    List<String> unshared = memory.awaitsChild() ? List.of() : held;
    // Lines are compared before they are shortened, so that a replay depends on no wording.
    RunLine now = new RunLine(view.progress().nowText(), unshared);
    if (!line.equals(Optional.of(now))) {
      line = Optional.of(now);
      unwrittenLine =
          Optional.of(new RunLine(RunLine.shortened(NowText.forLists(view)), now.locks()));
    }
  }

  /**
   * Records whether the run's latest update has reached chat.
   *
   * @param since when the undelivered update was due; absent once it is delivered
   */
  public void untold(Optional<Instant> since) {
    untold = since;
    if (waits) {
      write();
    }
  }

  private void write() {
    List<Waiting> now = new ArrayList<>(open);
    untold.ifPresent(since -> now.add(new Waiting(Waiting.What.MESSAGE, List.of(), 1, since)));
    if ((!written.equals(Optional.of(now)) || unwrittenLine.isPresent()) && kept()) {
      SortedMap<String, Object> memo = new TreeMap<>();
      memo.put(RunMemo.WAITING, now);
      unwrittenLine.ifPresent(it -> memo.put(RunMemo.LINE, it));
      Workflow.upsertMemo(memo);
      unwrittenLine = Optional.empty();
      written = Optional.of(List.copyOf(now));
    }
  }
}
