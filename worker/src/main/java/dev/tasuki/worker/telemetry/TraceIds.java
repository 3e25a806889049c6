package dev.tasuki.worker.telemetry;

import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.WorkflowIds;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.values.json.Json;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the ids of traces and spans from those of runs. Every worker arrives at the same ones, so
 * a trace stays whole across restarts, and histories need nothing for it.
 */
final class TraceIds {
  private static final int PARTS_OF_A_RUN = 3;
  private static final int TRACE_DIGITS = 32;
  private static final int SPAN_DIGITS = 16;

  private TraceIds() {}

  /** A fix is in the trace of its diagnosis, and a child in that of its parent. */
  static String traceOf(RunView run) {
    return digits(
        rootOf(run.start().origin().map(FixOrigin::diagnosis).orElse(run.id())), TRACE_DIGITS);
  }

  static boolean isChild(RunView run) {
    return !rootOf(run.id()).equals(run.id());
  }

  static String ofAlert(String run) {
    return digits("alert " + run, SPAN_DIGITS);
  }

  static String ofRun(String run) {
    return digits("run " + run, SPAN_DIGITS);
  }

  /**
   * A step's span id. It is derived from the id of the child run that the last attempt would start,
   * so a child can find its parent span from its own id.
   */
  static String ofStep(String run, StepView step) {
    String again = step.kind().equals("run") && step.attempts() > 1 ? "." + step.attempts() : "";
    return ofStepThatRuns(WorkflowIds.ofChild(run, step.path().replace('/', '.') + again));
  }

  static String ofStepThatRuns(String child) {
    return digits("step " + child, SPAN_DIGITS);
  }

  private static String rootOf(String run) {
    return Stream.of(run.split(":", -1)).limit(PARTS_OF_A_RUN).collect(Collectors.joining(":"));
  }

  private static String digits(String text, int count) {
    String digest = Json.digestOfText(text);
    return digest.substring(digest.length() - count);
  }
}
