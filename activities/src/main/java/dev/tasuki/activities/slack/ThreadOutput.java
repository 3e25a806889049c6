package dev.tasuki.activities.slack;

import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.output.ScriptLogs;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.run.StepOutput;
import dev.tasuki.slack.run.OutputBlocks;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The messages with the output of a one-off run: one for each step, which a retry rewrites. */
record ThreadOutput(Optional<SharedStore> store, OutputBlocks blocks) {
  static final String KEY = "output:";

  private static final Logger LOG = LoggerFactory.getLogger(ThreadOutput.class);

  /** If the store fails, what is posted stays, and the other steps say where to look later. */
  List<PostedMessages.Wanted> wanted(Predicate<String> isPosted) {
    RunView view = blocks.view();
    if (!OneOff.is(view.runbook()) || ended(List.of()).isEmpty()) {
      return List.of();
    }
    Optional<List<ScriptLog>> logs = logs(view);
    return ended(logs.orElse(List.of())).stream()
        .filter(output -> logs.isPresent() || !isPosted.test(KEY + output.step()))
        .map(output ->
            new PostedMessages.Wanted(
                KEY + output.step(),
                output.step(),
                logs.isPresent() ? blocks.message(output) : blocks.unread(output),
                view.start().at()))
        .toList();
  }

  /** The last execution of each step that has ended. */
  private Collection<StepOutput> ended(List<ScriptLog> logs) {
    Map<String, StepOutput> last = new LinkedHashMap<>();
    StepOutput.of(blocks.view(), logs, blocks.language()).stream()
        .filter(StepOutput::hasEnded)
        .forEach(output -> last.put(output.step(), output));
    return last.values();
  }

  private Optional<List<ScriptLog>> logs(RunView view) {
    if (store.isEmpty()) {
      return Optional.of(List.of());
    }
    ScriptLogs stored = new ScriptLogs(store.get(), view.id(), view.start().firstRunId());
    try {
      List<ScriptLog> logs = new ArrayList<>();
      for (String id : stored.ids()) {
        stored.read(id).ifPresent(logs::add);
      }
      return Optional.of(logs);
    } catch (IOException e) {
      LOG.warn("The output of {} cannot be read: {}", view.id(), CauseText.of(e).english());
      return Optional.empty();
    }
  }
}
