package dev.tasuki.testrunner;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import io.temporal.failure.ApplicationFailure;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The places of a case's scripts, which keep a scripted answer until the run follows it. */
final class SimulatedExecutions {
  private final SortedMap<String, ExecutionReport> ended = new TreeMap<>();

  /**
   * Answers one of the four activities of a script.
   *
   * @param run gives the script's answer, or throws as the case says
   * @param afterCrash says what became of a start whose worker died
   */
  Object answer(
      String activity, String path, Supplier<ActionAnswer> run, Supplier<ProbeAnswer> afterCrash) {
    if (ActionPhase.of(activity) == ActionPhase.RESERVE) {
      return new Execution.Reserved(path);
    }
    if (ActionPhase.of(activity) == ActionPhase.RELEASE
        || ActionPhase.of(activity) == ActionPhase.CLEAN_UP) {
      return true;
    }
    if (ActionPhase.of(activity) == ActionPhase.FOLLOW) {
      return Optional.ofNullable(ended.get(path)).orElseGet(() -> found(afterCrash));
    }
    ended.remove(path);
    try {
      ended.put(path, new ExecutionReport.Succeeded(run.get()));
    } catch (ApplicationFailure e) {
      RunbookError error = RunbookError.byId(e.getType()).orElseThrow();
      if (error != RunbookError.SCRIPT_FAILED) {
        if (error.category().definite()) {
          ended.put(path, new ExecutionReport.NeverBegan());
        }
        throw e;
      }
      ended.put(path, failed(e));
    }
    return new ActionAnswer(new TreeMap<>(), false);
  }

  private static ExecutionReport found(Supplier<ProbeAnswer> afterCrash) {
    try {
      return switch (afterCrash.get()) {
        case ProbeAnswer.Happened it -> new ExecutionReport.Succeeded(it.answer());
        case ProbeAnswer.DidNotHappen _ -> new ExecutionReport.NeverBegan();
        case ProbeAnswer.CannotTell it -> new ExecutionReport.Lost(it.becauseText());
      };
    } catch (ApplicationFailure e) {
      return failed(e);
    }
  }

  private static ExecutionReport failed(ApplicationFailure failure) {
    return new ExecutionReport.Failed(Text.literal(failure.getOriginalMessage()));
  }
}
