package dev.tasuki.workflows.run;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.workflow.Workflow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Publishes a run's state in its search attributes or memo, for clients that do not query the run.
 */
final class ShownState {
  private final Optional<RunTags> tags;
  private final IncidentUpdates incident;
  private String shown;

  ShownState(RunInput input) {
    tags = input.tags();
    incident = new IncidentUpdates(input.start().body().occasion());
    shown = said(input);
  }

  /**
   * The state that was already set when the run was started. Setting it again would add a history
   * event.
   */
  private static String said(RunInput input) {
    if (input.tags().isEmpty()) {
      return Objects.requireNonNullElse(
          Workflow.getTypedSearchAttributes().get(RunAttributes.RUN_STATE), "");
    }
    boolean told = input.carried().isEmpty() && !input.tags().get().again();
    return told ? RunState.RUNNING.word() : "";
  }

  void show(RunView view, RunMemory memory) {
    RunState state = view.state();
    if (shown.equals(state.word())) {
      return;
    }
    shown = state.word();
    if (tags.isEmpty()) {
      Workflow.upsertTypedSearchAttributes(RunAttributes.RUN_STATE.valueSet(state.word()));
    } else if (tags.get().searchable()) {
      List<String> all = new ArrayList<>(tags.get().following(memory).in(state));
      view.results()
          .verified()
          .ifPresent(it -> all.add(RunTags.tag(RunMemo.VERIFIED, it.toString())));
      view.results().caveat().ifPresent(it -> all.add(RunTags.tag(RunMemo.CAVEAT, it)));
      Workflow.upsertTypedSearchAttributes(RunTags.KEY.valueSet(all));
    } else {
      SortedMap<String, Object> memo = new TreeMap<>();
      memo.put(RunMemo.STATE, state.word());
      view.results().verified().ifPresent(it -> memo.put(RunMemo.VERIFIED, it.toString()));
      view.results().caveat().ifPresent(it -> memo.put(RunMemo.CAVEAT, it));
      Workflow.upsertMemo(memo);
    }
  }

  void tellIncident(RunView excerpt, Supplier<RunView> whole) {
    incident.tell(excerpt, whole);
  }
}
