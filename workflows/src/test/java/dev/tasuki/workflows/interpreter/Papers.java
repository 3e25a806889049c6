package dev.tasuki.workflows.interpreter;

import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What users write to a run, each by a click of its own, about what it shows at that time. */
final class Papers {
  private final RunReference run;
  private final Supplier<RunView> view;
  private final Supplier<Instant> now;
  private int clicks;

  Papers(RunReference run, Supplier<RunView> view, Supplier<Instant> now) {
    this.run = run;
    this.view = view;
    this.now = now;
  }

  private String click() {
    clicks++;
    return "click-" + clicks;
  }

  DecisionRecord decision(Person person, Verdict verdict) {
    OpenApproval request = view.get().open().approvals().getFirst();
    return new DecisionRecord(
        run.workflowId(),
        run.firstRunId(),
        request.gate(),
        request.revision(),
        request.digest(),
        person,
        verdict,
        verdict == Verdict.DENY ? "not now" : "",
        click(),
        now.get());
  }

  CommandRecord order(WayOn way, String step, boolean undo) {
    int revision =
        view.get().open().held().stream()
            .filter(h -> h.path().equals(step))
            .map(HeldStep::revision)
            .findFirst()
            .orElse(0);
    return new CommandRecord(
        run.workflowId(),
        run.firstRunId(),
        step,
        revision,
        way,
        undo,
        World.HANAKO,
        "because",
        click(),
        now.get(),
        new TreeMap<>(),
        way == WayOn.DONE ? "TICKET-1" : "");
  }

  /** The same order, which fills something in. */
  CommandRecord order(WayOn way, String step, SortedMap<String, Object> fields, String proof) {
    CommandRecord bare = order(way, step, false);
    return Copy.of(bare).with("fields", fields).with("proof", proof).result();
  }

  AnswerRecord answer(Person person, String step, SortedMap<String, Object> fields) {
    int revision =
        view.get().open().forms().stream()
            .filter(f -> f.path().equals(step))
            .map(OpenForm::revision)
            .findFirst()
            .orElse(0);
    return new AnswerRecord(
        run.workflowId(),
        run.firstRunId(),
        step,
        revision,
        fields,
        List.of(1, 2, 3),
        person,
        click(),
        now.get());
  }

  TakeRecord take(String lock) {
    return new TakeRecord(
        lock,
        run.workflowId(),
        run.firstRunId(),
        World.TARO,
        "the other one is urgent",
        click(),
        now.get());
  }

  SwitchRecord turn(boolean paused) {
    return new SwitchRecord(
        SwitchScope.RUN, run.workflowId(), paused, World.TARO, "wait for me", click(), now.get());
  }
}
