package dev.tasuki.worker.telemetry;

import dev.tasuki.configuration.installation.Release;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.RunChange;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Makes the spans of an ended run from the times that it has recorded. They hold no parameter,
 * input, answer or message. Not thread-safe.
 */
final class RunTraces implements AutoCloseable {
  private static final String NO_PARENT = "";

  private final NextIds next = new NextIds();
  private final SdkTracerProvider provider;

  /** The SDK takes ids only from its generator. */
  private static final class NextIds implements IdGenerator {
    String trace = "";
    String span = "";

    @Override
    public String generateTraceId() {
      return trace;
    }

    @Override
    public String generateSpanId() {
      return span;
    }
  }

  RunTraces(SpanProcessor export) {
    provider =
        SdkTracerProvider.builder()
            .setIdGenerator(next)
            .addResource(
                Resource.builder()
                    .put("service.name", "tasuki")
                    .put("service.version", Release.VERSION)
                    .build())
            .addSpanProcessor(export)
            .build();
  }

  void send(RunView run) {
    next.trace = TraceIds.traceOf(run);
    Instant ended = run.progress().ended().orElse(run.start().at());
    Span span =
        begin(run, run.runbook(), TraceIds.ofRun(run.id()), parentOf(run), run.start().at())
            .setAttribute("tasuki.mode", run.start().mode().word())
            .setAttribute("tasuki.state", run.shownState());
    if (run.state() == RunState.FAILED) {
      span.setStatus(StatusCode.ERROR);
    }
    for (GivenAnswer answer : run.answers()) {
      span.addEvent(
          answer.what(),
          Attributes.builder()
              .put("tasuki.step", answer.path())
              .put("user.name", answer.person())
              .build(),
          answer.at());
    }
    sendSteps(run, ended);
    span.end(ended);
  }

  /**
   * The id of the run's parent span. If the parent is the run's alert, also emits the alert's span.
   */
  private String parentOf(RunView run) {
    if (TraceIds.isChild(run)) {
      return TraceIds.ofStepThatRuns(run.id());
    }
    if (run.start().origin().isPresent()) {
      return TraceIds.ofRun(run.start().origin().get().diagnosis());
    }
    if (run.start().alert().isEmpty()) {
      return NO_PARENT;
    }
    AlertOrigin alert = run.start().alert().get();
    String id = TraceIds.ofAlert(run.id());
    begin(
            run,
            "alert " + alert.name(),
            id,
            NO_PARENT,
            Collections.min(List.of(alert.since(), run.start().at())))
        .setAttribute("tasuki.integration", alert.integration())
        .end(run.start().at());
    return id;
  }

  private void sendSteps(RunView run, Instant ended) {
    Set<String> changed =
        run.changes().stream()
            .filter(RunChange::certain)
            .map(RunChange::path)
            .collect(Collectors.toSet());
    NavigableMap<Integer, String> above = new TreeMap<>(Map.of(-1, TraceIds.ofRun(run.id())));
    for (StepView step : run.steps()) {
      above.tailMap(step.depth()).clear();
      if (!isWorthASpan(step)) {
        continue;
      }
      String id = TraceIds.ofStep(run.id(), step);
      Span span =
          begin(
                  run,
                  step.action().isEmpty() ? step.kind() : step.action(),
                  id,
                  above.lastEntry().getValue(),
                  step.started().orElseThrow())
              .setAttribute("tasuki.step", step.path())
              .setAttribute("tasuki.state", step.state().word())
              .setAttribute("tasuki.attempts", step.attempts())
              .setAttribute("tasuki.changed", changed.contains(step.path()));
      if (step.state().bad() && step.state() != StepState.DENIED) {
        span.setStatus(StatusCode.ERROR);
      }
      span.end(step.ended().orElse(ended));
      above.put(step.depth(), id);
    }
  }

  /** A step that only computes takes no time. */
  private static boolean isWorthASpan(StepView step) {
    return step.started().isPresent()
        && step.state() != StepState.SKIPPED
        && (!step.action().isEmpty()
            || step.kind().equals("run")
            || step.state().bad()
            || !step.started().equals(step.ended()));
  }

  private Span begin(RunView run, String name, String id, String parent, Instant at) {
    next.span = id;
    Context around =
        parent.equals(NO_PARENT)
            ? Context.root()
            : Context.root()
                .with(
                    Span.wrap(
                        SpanContext.create(
                            next.trace, parent, TraceFlags.getSampled(), TraceState.getDefault())));
    return provider
        .get("dev.tasuki")
        .spanBuilder(name)
        .setParent(around)
        .setStartTimestamp(at)
        .setAttribute("tasuki.run", run.id())
        .setAttribute("tasuki.target", run.target().name())
        .startSpan();
  }

  /** Sends what still waits. */
  @Override
  public void close() {
    provider.close();
  }
}
