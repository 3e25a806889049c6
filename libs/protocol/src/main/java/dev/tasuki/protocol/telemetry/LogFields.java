package dev.tasuki.protocol.telemetry;

import dev.tasuki.runs.start.Target;
import java.util.Map;
import java.util.Objects;
import org.slf4j.MDC;

/** Says what the log lines of this thread are about, until it is closed. */
public final class LogFields implements AutoCloseable {
  static final String RUN = "run";
  static final String RUNBOOK = "runbook";
  static final String TARGET = "target";
  static final String STEP = "step";
  static final String TRACE = "trace_id";

  private final Map<String, String> before =
      Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());

  private LogFields() {}

  public static LogFields ofRun(String run, String runbook, Target target) {
    LogFields fields = new LogFields();
    MDC.put(RUN, run);
    MDC.put(RUNBOOK, runbook);
    MDC.put(TARGET, target.name());
    return fields;
  }

  public LogFields atStep(String path) {
    MDC.put(STEP, path);
    return this;
  }

  public LogFields inTrace(String id) {
    MDC.put(TRACE, id);
    return this;
  }

  @Override
  public void close() {
    MDC.setContextMap(before);
  }
}
