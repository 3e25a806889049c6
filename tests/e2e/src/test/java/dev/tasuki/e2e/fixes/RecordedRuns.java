package dev.tasuki.e2e.fixes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.EventsHandler;
import dev.tasuki.activities.kubernetes.control.ControllersHandler;
import dev.tasuki.activities.kubernetes.object.GetObjectHandler;
import dev.tasuki.activities.kubernetes.object.ListObjectsHandler;
import dev.tasuki.activities.kubernetes.workload.InspectWorkloadHandler;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Keeping;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Runs shipped runbooks on a recording, with the real interpreter, diagnosis and Kubernetes
 * handlers, and without Temporal.
 */
final class RecordedRuns {
  private static final Target TARGET = new Target("prod-a", "cluster", "", "", "test", "@sre");

  private final Snapshot snapshot;
  private final Function<Snapshot, Diagnose.Output> diagnosis;
  private final HandlerList handlers;
  private final Map<Record, SortedMap<String, Object>> answered = new HashMap<>();

  RecordedRuns(
      RecordedCluster cluster, Snapshot snapshot, Function<Snapshot, Diagnose.Output> diagnosis) {
    cluster.load(snapshot);
    this.snapshot = snapshot;
    this.diagnosis = diagnosis;
    this.handlers =
        new HandlerList(
            List.of(
                new InspectWorkloadHandler(cluster, snapshot::at),
                new ControllersHandler(cluster),
                new EventsHandler(cluster, snapshot::at),
                new GetObjectHandler(cluster),
                new ListObjectsHandler(cluster)),
            Set.of());
  }

  /**
   * Runs until the run ends, or needs something other than a read. An execution is that of a
   * button.
   */
  RunView run(PinnedRunbook runbook, Map<String, ?> parameters, Mode mode) {
    ParameterValues.Checked checked = ParameterValues.check(runbook.definition(), parameters);
    assertThat(checked.complaints()).isEmpty();
    String id = runbook.definition().id() + ":prod-a:1";
    Instant now = snapshot.at();
    Person taro = new Person("taro", List.of("@sre"));
    Occasion button = new Occasion("", false).fixing(new FixOrigin("diagnosis", "", taro));
    StartRecord start =
        new StartRecord(
            id,
            runbook.digest(),
            checked.values(),
            TARGET,
            taro,
            mode,
            "",
            Optional.empty(),
            now,
            Optional.empty(),
            Optional.of(button).filter(_ -> mode == Mode.EXECUTE));
    Interpreter interpreter =
        new Interpreter(
            runbook,
            Signed.unsigned(start),
            new RunReference(id, "first", runbook.definition().id()),
            new Lineage(Optional.empty(), now),
            new RunMemory(),
            now);
    Deque<RunOrder> orders =
        new ArrayDeque<>(interpreter.handle(new Event.Started(RuleChange.LATEST), now));
    while (!orders.isEmpty()) {
      if (orders.removeFirst() instanceof RunOrder.Call call) {
        answer(call).ifPresent(event -> orders.addAll(interpreter.handle(event, now)));
      }
    }
    return interpreter.view();
  }

  private Optional<Event> answer(RunOrder.Call call) {
    if (call.kind() != CallKind.READ || !(call.input() instanceof ActionCall action)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Event.Answered(call.id(), new ActionAnswer(read(call.activity(), action), false)));
    } catch (RunbookException e) {
      return Optional.of(new Event.Failed(call.id(), CallFailure.refused(e.error(), e.text())));
    }
  }

  private SortedMap<String, Object> read(String action, ActionCall call) {
    if (action.equals(Diagnose.CONTRACT.name())) {
      Diagnose.Input asked = Inputs.decode(Diagnose.CONTRACT, call.input());
      return answered.computeIfAbsent(asked, _ -> Json.tree(diagnosis.apply(about(asked))));
    }
    // Like an installation without an evidence store, AWS, Alertmanager or Prometheus.
    if (handlers.find(action).isEmpty() || call.keeping().flatMap(Keeping::evidence).isPresent()) {
      throw new RunbookException(RunbookError.TARGET_UNCONFIGURED, Text.literal(action));
    }
    return read(handlers.find(action).orElseThrow(), call);
  }

  private <I extends Record> SortedMap<String, Object> read(
      ActionHandler<I, ?> handler, ActionCall call) {
    I input = Inputs.decode(handler.contract(), call.input());
    return answered.computeIfAbsent(
        input, _ -> Json.tree(handler.act(input, new OneRead(call, Map.of())).output()));
  }

  private Snapshot about(Diagnose.Input asked) {
    return new Snapshot(
        snapshot.at(),
        asked,
        snapshot.objects(),
        snapshot.logs(),
        snapshot.answered(),
        snapshot.unread(),
        snapshot.series(),
        snapshot.unchecked());
  }

  private record OneRead(ActionCall call, Map<String, Object> lastProgress) implements Attempt {
    @Override
    public void fence() {
      throw new AssertionError(call.step() + " tried to change the cluster");
    }

    @Override
    public void progress(Map<String, Object> progress) {}

    @Override
    public void pause(Duration duration) {}
  }
}
