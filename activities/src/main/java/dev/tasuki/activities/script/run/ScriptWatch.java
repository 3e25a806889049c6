package dev.tasuki.activities.script.run;

import dev.tasuki.activities.script.OutputChunk;
import dev.tasuki.activities.script.ScriptObservation;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.activities.script.output.OutputFile;
import dev.tasuki.activities.script.output.OutputRecording;
import dev.tasuki.activities.script.output.RecordedOutput;
import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptResult;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.runs.output.OutputChannel;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls one execution, passes its output on, and makes the step's result of its end. */
final class ScriptWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptWatch.class);
  private static final Duration POLL = Duration.ofSeconds(2);
  private static final Duration BETWEEN_POLLS = Duration.ofMillis(200);

  private final ScriptSession session;
  private final ScriptHandle handle;
  private final OutputRecording recording;
  private final Optional<PreviewCollector> preview;
  private boolean seenRunning;
  private long stdoutOffset;
  private long stderrOffset;

  ScriptWatch(ScriptSession session, ScriptHandle handle, OutputRecording recording) {
    this.session = session;
    this.handle = handle;
    this.recording = recording;
    this.preview =
        session.input instanceof PreviewScript.Input
            ? Optional.of(new PreviewCollector(session, handle))
            : Optional.empty();
  }

  /** Polls at least once, and returns when the script no longer runs or the time is up. */
  ScriptState await(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (true) {
      Duration wait = time.compareTo(POLL) < 0 ? time : POLL;
      ScriptObservation seen =
          session.place.observe(handle.reservation(), stdoutOffset, stderrOffset, wait);
      preview.ifPresent(it -> it.accept(seen.stdout()));
      stdoutOffset = pass(OutputChannel.STDOUT, stdoutOffset, seen.stdout());
      stderrOffset = pass(OutputChannel.STDERR, stderrOffset, seen.stderr());
      if (!(seen.state() instanceof ScriptState.Running) || System.nanoTime() - end >= 0) {
        return seen.state();
      }
      seenRunning = true;
      recording.publish();
      session.attempt.pause(BETWEEN_POLLS);
    }
  }

  /**
   * Like {@link #await}. A place that has answered before a break does not count as unreachable.
   */
  ScriptState awaitWhileConnected(Duration time) {
    try {
      return await(time);
    } catch (RunbookException e) {
      if (!seenRunning || !e.error().category().passing()) {
        throw e;
      }
      LOG.info("The run will attach to its script on {} again: {}", handle.place(), e.getMessage());
      return new ScriptState.Running();
    }
  }

  private long pass(OutputChannel channel, long from, List<OutputChunk> chunks) {
    long offset = from;
    for (OutputChunk chunk : chunks) {
      recording.accept(channel, chunk.offset() - offset, chunk.bytes());
      offset = chunk.end();
    }
    return offset;
  }

  /**
   * Says what a state means for the run, and keeps the output of a script that is over.
   *
   * @param pause how long the run waits before it attaches to a running script again
   */
  ExecutionReport report(ScriptState state, Duration pause) {
    return switch (state) {
      case ScriptState.Running running ->
          new ExecutionReport.Running(pause, Optional.empty(), running.line());
      case ScriptState.NeverBegan _ -> new ExecutionReport.NeverBegan();
      case ScriptState.Ended ended -> {
        boolean listed = session.input.exitCodes().contains((long) ended.exitCode());
        RecordedOutput output = finish(ended, listed);
        yield listed
            ? result(ended, output)
            : new ExecutionReport.Failed(
                withLastLines(
                        Text.of("execution.exit-code", handle.place(), ended.exitCode()), output)
                    .then(missingLog()),
                reported(ended.exitCode(), output));
      }
      case ScriptState.Stopped _ -> {
        recording.abandon();
        yield new ExecutionReport.Stopped(Text.of("execution.stopped", handle.place()));
      }
      case ScriptState.Lost lost -> {
        if (session.runnerChangedSince(handle)) {
          throw new RunbookException(
              RunbookError.SCRIPT_RUNNING,
              Text.of("execution.runner-changed", session.input.runner()));
        }
        recording.abandon();
        yield new ExecutionReport.Lost(lost.why());
      }
    };
  }

  /**
   * An undo may need what a change wrote before it failed. An output that is missing may not have
   * been reached.
   */
  private Optional<ActionAnswer> reported(long exitCode, RecordedOutput output) {
    return session.input instanceof RunScript.Input
            && result(exitCode, output) instanceof ExecutionReport.Succeeded(ActionAnswer answer, _)
            && answer.output().get("outputs") instanceof Map<?, ?> outputs
            && !outputs.isEmpty()
            && outputs.keySet().containsAll(session.input.declaredOutputs().keySet())
        ? Optional.of(answer)
        : Optional.empty();
  }

  RecordedOutput finish(ScriptState.Ended ended, boolean succeeded) {
    byte[] file = ended.outputs().getBytes(StandardCharsets.UTF_8);
    // The recording knows a cut file by its size, and a place may have a lower limit than it has.
    return recording.finish(
        ended.outputsCut() ? Arrays.copyOf(file, OutputFile.LARGEST_BYTES + 1) : file, succeeded);
  }

  /** As {@link OutputRecording#written}. */
  Optional<String> written(String output) {
    return recording.written(output);
  }

  /** The result after {@link #finish}, or a failure if the outputs are not as declared. */
  ExecutionReport result(long exitCode, RecordedOutput output) {
    return reportOf(() -> answer(exitCode, output));
  }

  private ExecutionReport result(ScriptState.Ended ended, RecordedOutput output) {
    return preview
        .map(it -> reportOf(() -> it.answer(ended, recording)))
        .orElseGet(() -> result(ended.exitCode(), output));
  }

  private ExecutionReport reportOf(Supplier<ActionAnswer> answer) {
    try {
      return new ExecutionReport.Succeeded(answer.get(), missingLog());
    } catch (RunbookException e) {
      if (e.error() != RunbookError.TARGET_INVALID) {
        throw e;
      }
      return new ExecutionReport.Failed(e.text());
    }
  }

  private ActionAnswer answer(long exitCode, RecordedOutput output) {
    SortedMap<String, Object> outputs = recording.outputs();
    recording
        .files()
        .forEach(file ->
            outputs.put(file.output(), session.keepFile(handle, file, recording.secrets())));
    ScriptResult result =
        new ScriptResult(
            exitCode,
            outputs,
            output.stdout(),
            output.stderr(),
            output.truncated(),
            output.evidence(),
            handle.place());
    return new ActionAnswer(Json.tree(result), !session.input.reads())
        .withAlterations(recording.alterations(outputs));
  }

  private Optional<Text> missingLog() {
    return Optional.of(
            Text.of("script-output.log-missing", session.attempt.call().step(), handle.place()))
        .filter(_ -> recording.isLogMissing());
  }

  static Text withLastLines(Text what, RecordedOutput output) {
    String lines = output.lastLines();
    return lines.isEmpty() ? what : Text.join(": ", what, Text.literal(lines));
  }

  @Override
  public void close() {
    recording.close();
  }
}
